package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Observer;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Interrupting the caller cancels the run, whether the caller is a platform thread or a virtual thread. By contrast,
 * {@code Gatherers.mapConcurrent} waits uninterruptibly: its caller gets the full list seconds later, with the interrupt status set.
 */
class CallerInterruptedTest {

    private static final List<Integer> TASKS = IntStream.range(0, 100).boxed().toList();

    private final AtomicInteger running = new AtomicInteger();

    private record CallEnd(Throwable thrown, int running, boolean flag) {}

    static Stream<Thread.Builder> callers() {
        return Stream.of(Thread.ofPlatform(), Thread.ofVirtual());
    }

    @ParameterizedTest
    @MethodSource("callers")
    void P1_an_interrupt_during_the_call_cancels_and_joins_its_tasks(Thread.Builder caller) throws Exception {
        var there = new CountDownLatch(2);

        CallEnd end = interruptWhen(there, caller, () -> FanOut.limit(2).map(TASKS, task -> block(there)));

        assertThat(end.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(end.running()).isZero();
        assertThat(end.flag()).as("the caller's interrupt status after InterruptedException").isFalse();
    }

    // By contrast, Gatherers.mapConcurrent keeps running when its caller is interrupted.
    @Test
    void P1_interrupting_the_caller_from_a_task_stops_all_tasks() {
        Thread caller = Thread.currentThread();

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).map(TASKS, task -> {
            running.incrementAndGet();
            try {
                caller.interrupt();
                new CountDownLatch(1).await();
                return task;
            } finally {
                running.decrementAndGet();
            }
        }));

        assertThat(thrown).isInstanceOf(InterruptedException.class);
        assertThat(running).hasValue(0);
        assertThat(Thread.interrupted()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("callers")
    void P1_interrupting_the_caller_also_interrupts_a_blocked_source(Thread.Builder caller) throws Exception {
        var there = new CountDownLatch(1);
        Iterator<Integer> source = Stream.generate(() -> takeFromEmptyQueue(there)).iterator();

        CallEnd end = interruptWhen(there, caller, () -> FanOut.limit(2).forEach(source, task -> {}));

        assertThat(end.thrown()).isInstanceOf(InterruptedException.class).hasNoSuppressedExceptions();
        assertThat(end.running()).isZero();
    }

    @ParameterizedTest
    @MethodSource("callers")
    void P1_an_interrupted_stream_reader_gets_an_exception_and_keeps_its_interrupt_status(Thread.Builder caller) throws Exception {
        var there = new CountDownLatch(2);

        CallEnd end = interruptWhen(there, caller, () -> {
            try (Stream<Integer> results = FanOut.limit(2).stream(TASKS, task -> block(there))) {
                results.forEach(result -> {});
            }
        });

        assertThat(end.thrown()).hasCauseInstanceOf(InterruptedException.class);
        assertThat(end.running()).isZero();
        assertThat(end.flag()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("callers")
    void P3_no_task_runs_if_the_caller_is_already_interrupted(Thread.Builder caller) throws Exception {
        var ran = new AtomicInteger();
        var end = new CompletableFuture<Throwable>();

        caller.start(() -> {
            Thread.currentThread().interrupt();
            end.complete(catchThrowable(() -> FanOut.limit(2).map(TASKS, task -> ran.incrementAndGet())));
        });

        assertThat(end.get()).isInstanceOf(InterruptedException.class);
        assertThat(ran).hasValue(0);
    }

    @Test
    void P2_an_interrupt_after_the_last_task_takes_precedence_over_a_failure() {
        var failure = new IOException("disk on fire");
        var interrupting = new Observer() {
            @Override
            public void runEnded(Run run, Summary summary) {
                Thread.currentThread().interrupt(); // interrupts the caller, which has already finished waiting
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).withObserver(interrupting).map(TASKS, task -> {
            throw failure;
        }));

        assertThat(thrown).isInstanceOf(InterruptedException.class).hasSuppressedException(failure);
        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void P1_two_interrupts_of_the_caller_cause_one_exception() {
        Thread caller = Thread.currentThread();
        var there = new CountDownLatch(1);
        var again = new Observer() {
            @Override
            public void runEnded(Run run, Summary summary) {
                caller.interrupt();
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.limit(1).withObserver(again).map(TASKS, task -> {
            caller.interrupt();
            return block(there);
        }));

        assertThat(thrown).isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).as("the caller's interrupt status after InterruptedException").isFalse();
    }

    private Integer block(CountDownLatch there) throws InterruptedException {
        running.incrementAndGet();
        try {
            there.countDown();
            new CountDownLatch(1).await();
            return 0;
        } finally {
            running.decrementAndGet();
        }
    }

    private Integer takeFromEmptyQueue(CountDownLatch there) {
        running.incrementAndGet();
        try {
            there.countDown();
            return new LinkedBlockingQueue<Integer>().take();
        } catch (InterruptedException e) {
            throw new IllegalStateException("the source was interrupted", e);
        } finally {
            running.decrementAndGet();
        }
    }

    private CallEnd interruptWhen(CountDownLatch there, Thread.Builder builder, ThrowingCallable call) throws Exception {
        var end = new CompletableFuture<CallEnd>();
        Thread caller = builder.start(() -> {
            Throwable thrown = catchThrowable(call);
            end.complete(new CallEnd(thrown, running.get(), Thread.interrupted()));
        });
        there.await();
        caller.interrupt();
        return end.get();
    }
}
