package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A context can be cancelled by a direct call, by its deadline or by its parent. The first cause wins, whether it is delivered to a
 * listener or only read afterwards.
 */
@ParameterizedClass
@EnumSource
class FirstCauseTest {

    enum Detection {
        LISTENING,
        LOOKING
    }

    @Parameter
    Detection detection = Detection.LISTENING;

    private final ManualHost host = new ManualHost();
    private final Throwable cancel = new IOException("cancel");
    private final Throwable parentCancel = new IOException("above");

    /** The ways to cancel a context, directly or through its parent. */
    private enum Event {
        CANCEL,
        DEADLINE,
        PARENT_CANCEL,
        PARENT_DEADLINE
    }

    @Test
    void the_first_of_any_two_causes_wins() throws InterruptedException {
        for (Event first : Event.values()) {
            for (Event second : Event.values()) {
                if (first != second) {
                    assertFirstWins(first, second);
                }
            }
        }
    }

    private void assertFirstWins(Event first, Event second) throws InterruptedException {
        host.call(() -> {
            List<Event> order = List.of(first, second);
            CancellableContext parent = deadline(Context.current(), order.indexOf(Event.PARENT_DEADLINE)).withCancel();
            Context distant = parent.withTimeout(Duration.ofSeconds(100)); // an intermediate context whose deadline never passes
            CancellableContext child = deadline(distant, order.indexOf(Event.DEADLINE)).withCancel();
            List<Throwable> causes = new ArrayList<>();
            if (detection == Detection.LISTENING) {
                child.onCancel(causes::add);
            }
            for (Event event : order) {
                host.advance(Duration.ofSeconds(1));
                switch (event) {
                    case CANCEL -> assertThat(child.cancel(cancel)).isEqualTo(event == first);
                    case PARENT_CANCEL -> parent.cancel(parentCancel);
                    case DEADLINE, PARENT_DEADLINE -> {} // advancing the clock has already triggered the deadline
                }
            }
            host.advance(Duration.ofSeconds(1));

            assertThat(child.cause()).as("%s, then %s, %s", first, second, detection).hasValueSatisfying(cause -> {
                switch (first) {
                    case CANCEL -> assertThat(cause).isSameAs(cancel);
                    case PARENT_CANCEL -> assertThat(cause).isSameAs(parentCancel);
                    case PARENT_DEADLINE -> assertThat(cause).isSameAs(parent.cause().orElseThrow());
                    case DEADLINE -> assertThat(cause).isInstanceOf(DeadlineExceededException.class);
                }
                if (detection == Detection.LISTENING) {
                    assertThat(causes).containsExactly(cause);
                }
            });
            return "";
        });
    }

    /** Returns a context whose deadline passes just before the event with this index, or in an hour if the index is negative. */
    private static Context deadline(Context context, int event) {
        return context.withTimeout(event < 0 ? Duration.ofHours(1) : Duration.ofSeconds(event + 1).minusNanos(1));
    }

    @Test
    void exactly_one_of_several_concurrent_causes_wins() throws InterruptedException {
        for (int round = 0; round < 300; round++) {
            CancellableContext parent = Context.current().withCancel();
            CancellableContext child = parent.withTimeout(Duration.ofNanos(1 + 1000L * (round % 50))).withCancel();
            List<Throwable> causes = new ArrayList<>();
            if (detection == Detection.LISTENING) {
                child.onCancel(cause -> {
                    synchronized (causes) {
                        causes.add(cause);
                    }
                });
            }
            var all = new CountDownLatch(3);

            Map<Integer, Throwable> causeByThread = FanOut.unlimited().map(Map.of(0, 0, 1, 1, 2, 2), task -> {
                all.countDown();
                all.await();
                switch (task) {
                    case 0 -> parent.cancel(parentCancel);
                    case 1 -> child.cancel(cancel);
                    default -> {}
                }
                while (child.cause().isEmpty()) {
                    Polling.pause();
                }
                return child.cause().orElseThrow();
            });

            assertThat(causeByThread.get(0)).isSameAs(causeByThread.get(1)).isSameAs(causeByThread.get(2));
        }
    }
}
