package dev.braid.internal.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contexts and runs can be nested more deeply than recursion would allow, and their cost does not depend on the nesting depth. */
class DeepNestingTest {

    private static final int DEEP = 100_000;

    private final List<Throwable> causes = new ArrayList<>();

    @Test
    void P3_cancellation_reaches_a_context_nested_100_000_levels_deep() {
        CancellableContext top = Context.current().withCancel();
        Context inner = nest(top);
        assertThat(inner.isCancelled()).isFalse();
        assertThat(inner.onCancel(causes::add).remove()).isTrue();
        assertThat(((CancellableContextNode) top).isListenedTo()).isFalse();
        inner.onCancel(causes::add);

        top.cancel();

        assertThat(causes).containsExactly(top.cause().orElseThrow());
        assertThat(inner.cause()).containsSame(causes.getFirst());
    }

    @Test
    void a_deeply_nested_context_without_listeners_sees_that_an_ancestor_was_cancelled() {
        CancellableContext top = Context.current().withCancel();
        Context inner = nest(top);

        top.cancel();

        assertThat(inner.cause()).isEqualTo(top.cause());
    }

    @Test
    void P9_a_deadline_reaches_a_context_nested_100_000_levels_deep() throws InterruptedException {
        var host = new ManualHost();
        Context inner = host.call(() -> nest(Context.current().withTimeout(Duration.ofSeconds(1)).withCancel()));
        inner.onCancel(causes::add);

        host.advance(Duration.ofSeconds(1));

        assertThat(causes).singleElement().isInstanceOf(DeadlineExceededException.class);
        assertThat(host.pendingTimers()).isZero();
    }

    private static Context nest(Context top) {
        Context inner = top;
        for (int i = 0; i < DEEP; i++) {
            inner = inner.withCancel();
        }
        return inner;
    }

    @Test
    void onCancel_actions_run_innermost_first_after_all_contexts_are_cancelled() {
        CancellableContext top = Context.current().withCancel();
        CancellableContext first = top.withCancel();
        CancellableContext second = top.withCancel();
        List<String> order = new ArrayList<>();
        top.onCancel(_ -> order.add("top"));
        first.withCancel().onCancel(_ -> order.add("in the first, and the second is cancelled: " + ((ContextNode) second).ownCause()));
        first.onCancel(_ -> order.add("first"));
        second.onCancel(_ -> order.add("second"));

        top.cancel();

        assertThat(order).containsExactly(
                "in the first, and the second is cancelled: " + top.cause().orElseThrow(), "first", "second", "top");
    }

    /** Each level has its own deadline, so a run that checked all levels would read the clock once per level. */
    @Test
    void the_number_of_clock_reads_does_not_depend_on_the_depth() throws InterruptedException {
        var clockReads = new AtomicLong();
        var host = new ManualHost() {
            @Override
            public long nanoTime() {
                clockReads.incrementAndGet();
                return super.nanoTime();
            }
        };
        List<Long> before = new ArrayList<>();

        host.run(() -> recurse(200, level -> before.add(clockReads.get())));

        long first = before.get(20) - before.get(10);
        long last = before.get(200) - before.get(190);
        assertThat(last).isEqualTo(first);
    }

    private static void recurse(int levels, TaskConsumer<Integer, RuntimeException> action) throws InterruptedException {
        action.accept(levels);
        if (levels > 0) {
            FanOut.limit(1).withTimeout(Duration.ofHours(levels)).forEach(List.of(levels - 1), left -> recurse(left, action));
        }
    }

    /** The tasks run sequentially. Once a task has seen that the top context is cancelled, no further task may start. */
    @Test
    void P3_no_task_starts_once_the_top_context_has_a_cancellation_cause() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 10_000).boxed().toList();
        for (int round = 0; round < 200; round++) {
            CancellableContextNode top = (CancellableContextNode) Context.current().withCancel();
            Context shared = top.withCancel().withCancel(); // one run links this context to its parent while the other run is starting
            var late = new AtomicInteger();
            var running = new AtomicBoolean();
            int spins = round * 20;
            Thread canceller = Thread.ofPlatform().start(() -> {
                while (!running.get()) {
                    Thread.onSpinWait();
                }
                for (int i = 0; i < spins; i++) {
                    Thread.onSpinWait();
                }
                top.cancel();
            });

            FanOut.unlimited().outcomes(List.of(1, 2), branch -> shared.call(() -> FanOut.limit(1).map(List.of(branch), _ -> {
                var topCancelled = new AtomicBoolean();
                running.set(true);
                FanOut.limit(1).forEach(tasks, _ -> {
                    if (topCancelled.get()) {
                        late.incrementAndGet();
                    }
                    topCancelled.set(top.ownCause() != null);
                });
                return branch;
            })));

            canceller.join();
            assertThat(late).hasValue(0);
        }
    }

    @Test
    void isEnded_does_not_overflow_the_stack_in_a_deeply_nested_context() throws Exception {
        Context deepest = FanOut.limit(1).call(() -> {
            Context context = Context.current();
            for (int i = 0; i < 100_000; i++) {
                context = context.withCancel();
            }
            assertThat(context.isEnded()).isFalse();
            return context;
        });

        assertThat(deepest.isEnded()).isTrue();
    }
}
