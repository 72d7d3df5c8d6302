package dev.braid.internal.crew;

import static dev.braid.support.Blocking.awaitOrFail;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ForkSourceTest {

    private final List<Object> dropped = new ArrayList<>();
    private final ForkSource source = new ForkSource(dropped::add);
    private final BareWorker worker = new BareWorker();

    @Test
    void tasks_are_claimed_in_order_and_the_source_is_quiet_when_all_have_finished() {
        assertThat(source.isQuiet()).isTrue();
        source.add("a");
        source.add("b");

        assertThat(source.available()).isEqualTo(2);
        for (String task : List.of("a", "b")) {
            assertThat(source.isQuiet()).isFalse();
            assertThat(claim()).isEqualTo(Claim.TASK);
            assertThat(worker.task()).isEqualTo(task);
        }
        assertThat(worker.index()).isEqualTo(1);
        source.onEnded("b");
        assertThat(source.isQuiet()).isFalse();
        source.onEnded("a");
        assertThat(source.isQuiet()).isTrue();
        assertThat(source.claimed()).isEqualTo(2);
    }

    @Test
    void the_source_is_exhausted_when_it_is_sealed_and_quiet() {
        source.add("a");
        assertThat(claim()).isEqualTo(Claim.TASK);
        source.seal();

        assertThat(claim()).as("a claim on the sealed source while a running task can still fork").isEqualTo(Claim.NOT_NOW);
        assertThat(source.size()).isEmpty();
        source.onEnded("a");
        assertThat(source.exhausted()).isTrue();
        assertThat(claim()).isEqualTo(Claim.NONE);
        assertThat(source.size()).hasValue(1);
    }

    @Test
    void P3_closing_drops_each_queued_task_and_each_later_task_exactly_once() {
        source.add("a");
        source.add("b");
        assertThat(claim()).isEqualTo(Claim.TASK);

        source.close();
        source.close();
        source.add("late");

        assertThat(dropped).containsExactly("b", "late");
        assertThat(claim()).isEqualTo(Claim.NONE);
        assertThat(source.isQuiet()).isFalse();
        source.onEnded("a");
        assertThat(source.isQuiet()).isTrue();
    }

    /**
     * The last worker wakes the owner only when leaving the crew, so that the owner need not wait a second time. Dropping the last task
     * wakes the owner directly, because no worker leaves in that case.
     */
    @Test
    void P4_the_owner_is_woken_when_all_workers_have_left_or_the_last_task_was_dropped() throws Exception {
        for (boolean dropped : List.of(false, true)) {
            source.add("a");
            if (!dropped) {
                assertThat(claim()).isEqualTo(Claim.TASK);
            }
            var owner = new FutureTask<>(() -> {
                source.awaitQuiet();
                return source.isQuiet();
            });
            Thread thread = Thread.ofVirtual().start(owner);
            while (thread.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }

            if (dropped) {
                source.close();
            } else {
                source.onEnded("a");
                source.onIdle();
            }

            assertThat(owner.get()).isTrue();
        }
    }

    @Test
    void P1_the_owner_waits_for_concurrent_drops_and_keeps_its_interrupt_status() throws Exception {
        var dropping = new CountDownLatch(1);
        var mayDrop = new CountDownLatch(1);
        var slowSource = new ForkSource(task -> {
            dropping.countDown();
            awaitOrFail(mayDrop);
        });
        slowSource.add("a");
        Thread closer = Thread.ofVirtual().start(slowSource::close);
        dropping.await();
        var owner = new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            slowSource.awaitDropped();
            return Thread.interrupted();
        });

        Thread thread = Thread.ofVirtual().start(owner);
        while (thread.getState() != Thread.State.WAITING) {
            assertThat(owner.isDone()).isFalse();
            Thread.onSpinWait();
        }
        mayDrop.countDown();

        assertThat(owner.get()).as("the owner's interrupt status after waiting").isTrue();
        closer.join();
    }

    private Claim claim() {
        worker.end();
        worker.begin();
        return source.claim(worker, 1);
    }
}
