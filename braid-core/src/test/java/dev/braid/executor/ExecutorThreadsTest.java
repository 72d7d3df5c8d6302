package dev.braid.executor;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import dev.braid.support.SmallJvm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An executor's tasks share no thread-locals, and outlive {@code main} after a shutdown. */
class ExecutorThreadsTest {

    private static final ThreadLocal<String> USER = new ThreadLocal<>();

    static Stream<FanOut> policies() {
        FanOut two = FanOut.limit(2);
        return Stream.of(
                two,
                FanOut.unlimited(),
                two.withLimitPer(_ -> "key", 1),
                two.withRetry(Retry.times(1)),
                two.withTimeout(ofSeconds(3)),
                two.withTimeout(ofSeconds(3)).withoutInterrupts(),
                two.withTimeout(ofSeconds(3)).withPermits(Permits.of(1)));
    }

    /** With a timeout, most of the commands are late. */
    @ParameterizedTest
    @MethodSource("policies")
    void P11_a_command_never_sees_a_thread_local_that_another_command_left(FanOut policy) {
        Simulation.inFewSchedules(simulation -> {
            List<Optional<String>> seen = new ArrayList<>();
            try (ExecutorService executor = policy.executor()) {
                for (int i = 0; i < 20; i++) {
                    executor.execute(() -> {
                        seen.add(Optional.ofNullable(USER.get()));
                        USER.set("someone");
                        simulation.sleepUninterruptibly(1);
                    });
                }
                Simulation.awaitOthers();
            }

            assertThat(seen).hasSize(20).containsOnly(Optional.empty());
        });
    }

    @Test
    void an_executor_for_computing_reuses_its_threads() {
        Simulation.inFewSchedules(_ -> {
            Set<Thread> threads = new HashSet<>();
            try (ExecutorService executor = FanOut.limit(2).forComputing().executor()) {
                executor.invokeAll(Collections.nCopies(20, () -> {
                    sleep(1);
                    return threads.add(Thread.currentThread());
                }));
                Simulation.awaitOthers();
            }

            assertThat(threads).hasSize(2);
        });
    }

    @ParameterizedTest
    @CsvSource({"shutdown, 3 sent", "close on a daemon thread, 3 sent", "nothing, 0 sent", "shutdownNow, 0 sent", "both, 0 sent"})
    void accepted_tasks_keep_the_jvm_alive_only_after_an_orderly_shutdown(String call, String sent) throws Exception {
        assertThat(SmallJvm.run(List.of(), Mailer.class, call)).isEqualToIgnoringNewLines(sent);
    }

    /** Sends three mails once {@code main} has returned. If the JVM is expected to exit without them, they never finish. */
    static final class Mailer {
        private Mailer() {}

        public static void main(String[] arguments) throws InterruptedException {
            String call = arguments[0];
            boolean isOrderly = call.equals("shutdown") || call.startsWith("close");
            Thread main = Thread.currentThread();
            var sent = new AtomicInteger();
            var started = new CountDownLatch(1);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println(sent + " sent")));
            ExecutorService mails = FanOut.limit(1).executor();
            for (int i = 0; i < 3; i++) {
                var _ = mails.submit(() -> {
                    started.countDown();
                    if (!isOrderly) {
                        new Semaphore(0).acquireUninterruptibly();
                    }
                    main.join();
                    return isJvmKeptAlive() ? sent.incrementAndGet() : 0;
                });
            }
            started.await();
            if (call.equals("shutdown") || call.equals("both")) {
                mails.shutdown();
            }
            if (call.equals("shutdownNow") || call.equals("both")) {
                mails.shutdownNow();
                mails.shutdown();
            }
            if (call.startsWith("close")) {
                Thread.ofVirtual().start(mails::close);
                while (!isJvmKeptAlive()) {
                    Thread.yield();
                }
            }
        }

        /** Checked directly, because a task could otherwise win the race against the JVM's exit. */
        private static boolean isJvmKeptAlive() {
            return Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> !thread.isDaemon() && thread.getName().startsWith("braid"));
        }
    }
}
