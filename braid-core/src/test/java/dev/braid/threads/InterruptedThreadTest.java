package dev.braid.threads;

import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An interrupt may close a socket in a thread-local, so the interrupted thread runs no further task or attempt. */
class InterruptedThreadTest {

    private static final ThreadLocal<AtomicBoolean> BROKEN = ThreadLocal.withInitial(AtomicBoolean::new);
    private static final List<Integer> REQUESTS = IntStream.range(0, 40).boxed().toList();
    private static final FanOut TIMED = FanOut.limit(2).withTaskTimeout(ofSeconds(2));

    /** Returns how many of the requests have succeeded. */
    interface Form extends TaskFunction<TaskFunction<Integer, Integer, Exception>, Number, Exception> {}

    static Stream<Named<Form>> forms() {
        return Stream.of(
                named("list", ask -> Outcomes.successes(TIMED.outcomes(REQUESTS, ask)).size()),
                named("iterator", ask -> Outcomes.successes(TIMED.outcomes(REQUESTS.iterator(), ask)).size()),
                named("computing", ask -> Outcomes.successes(TIMED.forComputing().outcomes(REQUESTS, ask)).size()),
                named("per key", ask -> Outcomes.successes(TIMED.withLimitPer(_ -> "key", 1).outcomes(REQUESTS, ask)).size()),
                named("window", ask -> TIMED.tolerating(40).collect(REQUESTS, ask, Collectors.counting())),
                named("stage", ask -> Pipeline.from(REQUESTS).parallel(TIMED, ask).dropFailed(_ -> {}).count()),
                named("interrupted block", ask -> Outcomes.successes(FanOut.limit(2).outcomes(REQUESTS, request -> FanOut.unlimited()
                        .withTimeout(ofSeconds(2))
                        .interruptingBlock()
                        .scope((Scope<Exception> _) -> ask.apply(request)))).size()));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P5_only_the_tasks_that_time_out_fail(Form form) {
        Simulation.inManySchedules(_ -> assertThat(form.apply(request -> ask(request, request % 4 == 3)).intValue()).isEqualTo(30));
    }

    @Test
    void P5_a_retry_after_a_timeout_gets_a_new_thread() {
        Simulation.inManySchedules(_ -> {
            var attempts = new AtomicInteger();

            int answer = TIMED.withRetry(Retry.times(2).onTimeout()).call(() -> ask(7, attempts.incrementAndGet() < 3));

            assertThat(answer).isEqualTo(7);
            assertThat(attempts).hasValue(3);
        });
    }

    @Test
    void P5_a_retry_on_a_new_thread_is_cancelled_with_its_run() {
        Simulation.inManySchedules(simulation -> {
            FanOut retrying = TIMED.withRetry(Retry.times(2).onTimeout()).withTimeout(ofSeconds(3));

            assertThatThrownBy(() -> retrying.call(() -> ask(7, true))).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @Test
    void the_replacement_of_an_interrupted_thread_is_reused() {
        Simulation.inManySchedules(_ -> {
            Set<Thread> threads = new HashSet<>();

            TIMED.withLimit(1).outcomes(REQUESTS.iterator(), request -> {
                threads.add(Thread.currentThread());
                return ask(request, request == 3);
            });

            assertThat(threads).hasSize(2);
        });
    }

    /** Short tasks are claimed in batches, so the interrupted thread has to give up tasks that it has already claimed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void P5_the_rest_of_a_batch_runs_on_another_thread(boolean computes) throws Exception {
        var host = new ManualHost();
        List<Integer> tasks = IntStream.range(0, 20_000).boxed().toList();
        FanOut policy = (computes ? FanOut.limit(1).forComputing() : FanOut.limit(64)).withTaskTimeout(ofSeconds(1)).keepingLateResults();

        List<Boolean> inherited = host.call(() -> policy.map(tasks, task -> {
            boolean wasBroken = BROKEN.get().get();
            if (task % 2_000 == 1_000) {
                host.advance(ofSeconds(1));
            }
            BROKEN.get().compareAndSet(false, Thread.interrupted());
            return wasBroken;
        }));

        assertThat(inherited).hasSameSizeAs(tasks).doesNotContain(true);
    }

    @Test
    @SuppressWarnings("ThreadLocalUsage")
    void P5_a_socket_that_a_timeout_has_closed_is_not_inherited() throws Exception {
        var host = new ManualHost();
        List<Socket> sockets = new ArrayList<>();
        var connection = new ThreadLocal<Socket>();
        try (var server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var outcomes = host.call(() -> TIMED.withLimit(1).outcomes(REQUESTS, request -> {
                if (connection.get() == null) {
                    connection.set(new Socket(server.getInetAddress(), server.getLocalPort()));
                    sockets.add(connection.get());
                }
                connection.get().getOutputStream().write(request);
                if (request == 3) {
                    host.advance(ofSeconds(2));
                    return connection.get().getInputStream().read();
                }
                return request;
            }));

            assertThat(Outcomes.failuresByIndex(outcomes)).containsOnlyKeys(3);
            assertThat(sockets).extracting(Socket::isClosed).containsExactly(true, false);
            sockets.getLast().close();
        }
    }

    /** Uses the thread's connection, which an interrupt breaks. */
    private static int ask(int request, boolean stalls) throws IOException, InterruptedException {
        if (BROKEN.get().get()) {
            throw new IOException("Socket closed");
        }
        try {
            if (stalls) {
                untilCancelled();
            }
            return request;
        } catch (InterruptedException e) {
            BROKEN.get().set(true);
            throw e;
        }
    }
}
