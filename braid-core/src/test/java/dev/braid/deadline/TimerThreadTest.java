package dev.braid.deadline;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.TaskRunnable;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.stream.PipelineMonitor;
import dev.braid.internal.stream.PipelineRuns;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import java.io.File;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Timers never wait for user code. The tests advance a manual clock from the real timer thread. */
class TimerThreadTest {

    private static final FanOut DEADLINE = FanOut.unlimited().withTimeout(ofSeconds(1));
    private static final FanOut TASK_TIMEOUT = FanOut.unlimited().withTaskTimeout(ofSeconds(1));

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private final ManualHost host = new ManualHost() {
        @Override
        public void execute(Runnable action) {
            SystemHost.INSTANCE.execute(action);
        }
    };

    /** The names of the threads on which user code has run. */
    private final BlockingQueue<String> threads = new LinkedBlockingQueue<>();

    static List<FanOut> timeouts() {
        return List.of(DEADLINE, TASK_TIMEOUT);
    }

    private String userCode() {
        threads.add(Thread.currentThread().getName());
        return "job-1";
    }

    private static void onTimerThread(Runnable action) {
        SystemHost.INSTANCE.schedule(0, action);
    }

    private void timeOut() throws InterruptedException {
        onTimerThread(() -> host.advance(ofSeconds(1)));
        new CountDownLatch(1).await();
    }

    private final class Job {

        synchronized String id() {
            return userCode();
        }

        synchronized void work(TaskRunnable<Exception> body) throws Exception {
            body.run();
        }
    }

    private Throwable failureOfJob(FanOut policy, TaskRunnable<Exception> body) {
        return catchThrowable(() -> host.run(() -> policy.withTaskNames(Job::id).forEach(List.of(new Job()), job -> job.work(body))));
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void P9_a_task_times_out_while_holding_a_lock_that_the_naming_function_needs(FanOut policy) {
        assertThat(failureOfJob(policy, this::timeOut)).hasMessageContaining("fan-out/0 (job-1");
        assertThat(threads).isNotEmpty().doesNotContain("braid-timer");
    }

    @Test
    void P9_an_inherited_deadline_does_not_wait_for_the_naming_function() {
        FanOut named = FanOut.unlimited().withTaskNames(Job::id);

        Throwable thrown = catchThrowable(() -> host.run(() ->
                Context.current().withTimeout(ofSeconds(1)).run(() -> named.forEach(List.of(new Job()), job -> job.work(this::timeOut)))));

        assertThat(thrown).hasMessageContainingAll("the enclosing deadline", "job-1");
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void an_onCancel_action_can_read_the_cause_without_waiting_for_the_naming_function(FanOut policy) {
        var message = new CompletableFuture<String>();

        failureOfJob(policy, () -> {
            Context.current().onCancel(cause -> message.complete(cause.getMessage()));
            try {
                timeOut();
            } finally {
                message.join();
            }
        });

        assertThat(message.join()).contains("fan-out/0").doesNotContain("job-1");
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void the_toString_of_an_element_does_not_run_on_the_timer(FanOut policy) {
        @SuppressWarnings("serial")
        File element = new File("job") {
            @Override
            public String toString() {
                return userCode();
            }
        };
        FanOut named = policy.withTaskNames(file -> file);

        assertThat(catchThrowable(() -> host.run(() -> named.forEach(List.of(element), _ -> timeOut())))).hasMessageContaining("job-1");
        assertThat(threads).isNotEmpty().doesNotContain("braid-timer");
    }

    @Test
    void the_logging_backend_does_not_run_on_the_timer() throws InterruptedException {
        log.setListener(_ -> userCode());

        onTimerThread(() -> {
            throw new IllegalStateException("a bug");
        });

        assertThat(threads.take()).isEqualTo("braid-callback");
    }

    /** The timer thread can itself fail a run, for example when it cannot start a thread for that run. */
    @Test
    void onCancel_actions_stay_off_the_timer_thread_even_if_that_thread_fails_the_run() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        context.onCancel(_ -> userCode());

        onTimerThread(() -> context.cancel(new OutOfMemoryError("no more threads")));

        assertThat(threads.take()).isEqualTo("braid-callback");
    }

    @Test
    void the_uncaught_exception_handler_stays_off_the_timer_thread_even_if_that_thread_fails_an_executor() throws Exception {
        var run = new CompletableFuture<ContextNode>();
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((_, _) -> userCode());
        try (ExecutorService executor = FanOut.limit(1).executor()) {
            var _ = executor.submit(() -> {
                run.complete(CurrentTask.requireWorker().run().context());
                return new SynchronousQueue<>().take();
            });
            executor.execute(() -> {});

            onTimerThread(() -> run.join().cancel(new OutOfMemoryError("no more threads")));

            assertThat(threads.take()).isEqualTo("braid-callback");
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(before);
        }
    }

    @Test
    void observers_stay_off_the_timer_thread_even_if_a_run_expires_before_its_first_task() throws Exception {
        var withoutCarriers = new ManualHost() {
            @Override
            public ThreadFactory threads(String name) {
                return _ -> Thread.ofVirtual().unstarted(() -> {});
            }
        };
        FanOut observed = DEADLINE.withObserver(new Observer() {
            @Override
            public void runEnded(Run run, Summary summary) {
                userCode();
            }
        });
        RunPlan plan = PipelineRuns.planOf(Policy.planOf(observed));
        var pipeline = new PipelineMonitor(plan, () -> 0, () -> 0, () -> {});
        withoutCarriers.run(() -> PipelineRuns.background(pipeline, PipelineRuns.capture(plan), "publisher", () -> 1, () -> {}).start());

        onTimerThread(() -> withoutCarriers.advance(ofSeconds(1)));

        assertThat(threads.take()).isEqualTo("braid-callback");
    }

    /** The JDK closes an interruptible channel, and the stream that it wraps, on the interrupting thread. */
    @Test
    void P9_other_deadlines_still_fire_while_an_interrupt_is_stuck_closing_a_stream() {
        var otherCall = new CompletableFuture<Throwable>();
        InputStream stream = new InputStream() {
            @Override
            public int read() {
                onTimerThread(() -> host.advance(ofSeconds(1)));
                otherCall.join();
                return -1;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                return read();
            }

            @Override
            public void close() {
                otherCall.complete(catchThrowable(() -> FanOut.unlimited().withTimeout(ofMillis(20)).run(new CountDownLatch(1)::await)));
            }
        };

        Throwable thrown = failureOfJob(DEADLINE, () -> Channels.newChannel(stream).read(ByteBuffer.allocate(1)));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(otherCall.join()).isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void a_blocked_onCancel_action_does_not_delay_the_other_actions() throws InterruptedException {
        var allRunning = new Phaser(9);

        Throwable thrown = failureOfJob(DEADLINE, () -> {
            for (int i = 0; i < 8; i++) {
                Context.current().onCancel(_ -> allRunning.arriveAndAwaitAdvance());
            }
            timeOut();
        });

        assertThat(allRunning.awaitAdvanceInterruptibly(allRunning.arrive())).isEqualTo(1);
        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void an_engine_and_its_callbacks_do_not_run_on_the_timer() throws Exception {
        var ticks = new CountDownLatch(3); // after the first call, only periodic timer ticks call members()
        try (var server = TaskServer.withoutSecret(MemberProfile.ofSlots(1), getClass().getClassLoader(), null)) {
            Engine engine = new Engine() {
                @Override
                protected List<String> members() {
                    userCode();
                    ticks.countDown();
                    return List.of("a");
                }

                @Override
                protected CompletionStage<byte[]> send(String member, byte[] request) {
                    userCode();
                    return server.answer(request).whenComplete((_, _) -> userCode());
                }
            };
            FanOut.unlimited().race(() -> FanOut.limit(1).on(engine).map(List.of(1), _ -> new SynchronousQueue<String>().take()), () -> {
                ticks.await();
                return List.of();
            });
        }

        assertThat(List.copyOf(threads)).contains("braid-callback").doesNotContain("braid-timer");
    }
}
