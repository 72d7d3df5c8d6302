package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.internal.host.Host;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Code outside any context uses the host that is bound to {@link Host#CURRENT}. The test kit relies on this. */
class BoundHostTest {

    private final ManualHost host = new ManualHost();

    @Test
    void a_top_level_context_uses_the_bound_host() {
        ScopedValue.where(Host.CURRENT, host).run(() -> {
            Context context = Context.current().withTimeout(Duration.ofHours(1));
            host.advance(Duration.ofMinutes(59));

            assertThat(context.remaining()).contains(Duration.ofMinutes(1));
            assertThat(context.onCancel(cause -> {})).isNotNull();
            assertThat(host.pendingTimers()).isEqualTo(1);
        });
    }

    @Test
    void tasks_use_the_host_of_their_run() throws Exception {
        List<Context> contexts = ScopedValue.where(Host.CURRENT, host)
                .call(() -> FanOut.unlimited().map(List.of(1, 2), task -> Context.current().withTimeout(Duration.ofHours(1))));
        host.advance(Duration.ofMinutes(59));

        assertThat(contexts).allSatisfy(context -> assertThat(context.remaining()).contains(Duration.ofMinutes(1)));
    }

    @Test
    void the_host_of_the_current_context_takes_precedence_over_the_bound_host() throws InterruptedException {
        Context real = Context.current().withCancel();

        ScopedValue.where(Host.CURRENT, host).call(() -> real.<Object, InterruptedException>call(() -> {
            Context.current().withTimeout(Duration.ofHours(1)).onCancel(cause -> {});
            return "";
        }));

        assertThat(host.pendingTimers()).isZero();
    }
}
