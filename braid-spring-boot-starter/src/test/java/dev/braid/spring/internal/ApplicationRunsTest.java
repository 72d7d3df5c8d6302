package dev.braid.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class ApplicationRunsTest {

    private final ApplicationRuns runs = new ApplicationRuns();

    @Test
    void requests_are_spread_over_several_parent_contexts_and_shutdown_cancels_them_all() throws InterruptedException {
        Set<Context> parents = parentsOfRequests();
        assertThat(parents).hasSizeGreaterThan(1).noneMatch(Context::isCancelled);

        runs.cancel();

        assertThat(parents).allMatch(Context::isCancelled);
    }

    @Test
    void requests_after_a_restart_are_not_cancelled() throws InterruptedException {
        runs.cancel();
        runs.reopen();

        assertThat(parentsOfRequests()).isNotEmpty().noneMatch(Context::isCancelled);
    }

    private Set<Context> parentsOfRequests() throws InterruptedException {
        Set<Context> parents = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 100; i++) {
            Thread.startVirtualThread(() -> parents.add(runs.aroundRequests())).join();
        }
        return parents;
    }
}
