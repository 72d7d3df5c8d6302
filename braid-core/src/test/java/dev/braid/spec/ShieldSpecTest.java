package dev.braid.spec;

import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Select.select;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A shield also defers interrupts that Braid did not send, such as an interrupt of the calling thread by the application (P5). */
class ShieldSpecTest {

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P5_an_interrupted_thread_completes_a_run_in_a_shield_and_stays_interrupted(Combination combination) throws Exception {
        Thread.currentThread().interrupt();

        List<Integer> results = Context.shielded().call(() -> combination.run(10, task -> task));

        assertThat(results).hasSize(combination.form() == Form.FOR_EACH ? 0 : 10);
        assertThat(Thread.interrupted()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#runningAllTasks")
    void P5_an_interrupt_during_a_shielded_run_is_deferred_until_the_shield_exits(Combination combination) throws Exception {
        Thread caller = Thread.currentThread();

        List<Integer> results = Context.shielded().call(() -> combination.run(10, task -> {
            caller.interrupt();
            return task;
        }));

        assertThat(results).hasSize(combination.form() == Form.FOR_EACH ? 0 : 10);
        assertThat(Thread.interrupted()).isTrue();
    }

    record Wait(String name, TaskRunnable<Exception> block) {

        static Arguments of(String name, TaskRunnable<Exception> block) {
            return Arguments.of(new Wait(name, block));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Arguments> waits() {
        return Stream.of(
                Wait.of("Thread.sleep", () -> Thread.sleep(1)),
                Wait.of("Context.sleep", () -> Context.sleep(ofMillis(1))),
                Wait.of("a call", () -> FanOut.unlimited().run(() -> {})),
                Wait.of("a scope", () -> FanOut.unlimited().scopeRun(scope -> {
                    scope.forkRun(() -> {});
                    scope.join();
                    Context.sleep(ofMillis(1));
                })),
                Wait.of("a context within the shield", () -> Context.current().withCancel().run(() -> Context.sleep(ofMillis(1)))),
                Wait.of("a pipeline", () -> Pipeline.range(0, 100).parallel(FanOut.limit(2), i -> i).buffer(8).count()),
                Wait.of("the end of an executor", () -> {
                    var ended = new AtomicBoolean();
                    ExecutorService executor = FanOut.limit(1).executor();
                    try (executor) {
                        executor.execute(() -> ended.set(true));
                    }
                    assertThat(ended).isTrue();
                }),
                Wait.of("invokeAll and get", () -> {
                    try (ExecutorService executor = FanOut.limit(1).executor()) {
                        assertThat(executor.invokeAll(List.of(() -> 1, () -> 2)).getLast().get()).isEqualTo(2);
                        assertThat(executor.submit(() -> 3).get()).isEqualTo(3);
                        assertThat(executor.submit(() -> 4).get(1, MINUTES)).isEqualTo(4);
                    }
                }),
                Wait.of("a channel", () -> assertThat(channelWith(1).receive()).isEqualTo(1)),
                Wait.of("a channel, with a timeout", () -> assertThat(channelWith(1).tryReceive(ofMinutes(1))).hasValue(1)),
                Wait.of("a select", () -> {
                    int received = select(receive(channelWith(1), i -> i));
                    assertThat(received).isEqualTo(1);
                }));
    }

    private static Channel<Integer> channelWith(int element) {
        Channel<Integer> channel = Channel.rendezvous();
        Thread.ofVirtual().start(() -> {
            try {
                channel.send(element);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        return channel;
    }

    @ParameterizedTest
    @MethodSource("waits")
    void P5_blocking_calls_in_a_shield_complete_despite_a_pending_interrupt(Wait wait) throws Exception {
        Thread.currentThread().interrupt();

        Context.shielded().run(wait.block);

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void P5_a_task_interrupted_by_user_code_completes_its_shielded_block() throws Exception {
        var cleanedUp = new AtomicBoolean();

        boolean interrupted = FanOut.limit(1).call(() -> {
            Thread.currentThread().interrupt();
            Context.shielded().run(() -> FanOut.limit(1).run(() -> cleanedUp.set(true)));
            return Thread.currentThread().isInterrupted();
        });

        assertThat(cleanedUp).isTrue();
        assertThat(interrupted).isTrue();
    }

    @Test
    void P5_an_onCancel_action_completes_even_if_the_cancelling_thread_is_interrupted() throws Exception {
        var closed = new CountDownLatch(2);
        var context = Context.current().withCancel();
        context.onCancel(_ -> uninterrupted(closed));
        Thread.currentThread().interrupt();

        context.cancel();
        Context.shielded().run(() -> FanOut.limit(1)
                .handlingDiscarded(Integer.class, _ -> FanOut.limit(1).run(closed::countDown))
                .firstSuccess(List.of(1), i -> i));

        assertThat(closed.getCount()).isEqualTo(1);
        assertThat(Thread.interrupted()).isTrue();
    }

    /**
     * A shield clears a cancelled task's interrupt status on entry and restores it on exit. The shield must do so even in a run with
     * interrupts disabled, where the interrupt can only have come from user code.
     */
    @Test
    void P5_a_shield_preserves_an_interrupt_from_user_code_even_if_interrupts_are_disabled() {
        CancellableContext around = Context.current().withCancel();
        var kept = new AtomicBoolean();

        Throwable thrown = catchThrowable(() -> around.run(() -> FanOut.unlimited().withoutInterrupts().forEach(List.of(0), task -> {
            around.cancel();
            Thread.currentThread().interrupt();
            Context.shielded().run(() -> {});
            kept.set(Thread.currentThread().isInterrupted());
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(kept).isTrue();
    }

    private static void uninterrupted(CountDownLatch done) {
        try {
            FanOut.limit(1).run(done::countDown);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
