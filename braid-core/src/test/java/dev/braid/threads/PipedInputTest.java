package dev.braid.threads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Blocking;
import dev.braid.support.Simulation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Threads that read a run's input must stay alive. Writing to a {@link PipedInputStream} fails once the pipe's most recent reader thread
 * has exited. If the writer then closed the pipe, as SSH clients do, the run would succeed with truncated input.
 */
class PipedInputTest {

    private static final int PACKETS = 20;
    private static final int LINES_PER_PACKET = 3;
    private static final int LINES = PACKETS * LINES_PER_PACKET;
    private static final FanOut CALLS = FanOut.limit(4).withWindow(4);
    private static final FanOut TIMED = CALLS.withTaskTimeout(ofSeconds(3));

    /** Counts the lines of its input, more slowly than they arrive. */
    interface Import extends TaskFunction<InputStream, Number, Exception> {}

    static Stream<Named<Import>> imports() {
        return Stream.of(
                named("parallel", in -> count(Pipeline.lines(in).parallel(CALLS, String::strip))),
                named("two stages", in -> count(Pipeline.lines(in).parallel(CALLS, String::strip).parallel(CALLS, String::strip))),
                named("no limit", in -> count(Pipeline.lines(in).parallel(FanOut.unlimited().withWindow(4), String::strip))),
                named("inside a group", in -> count(Pipeline.of(in).groupBy(_ -> "key", 1,
                        (_, group) -> group.flatMap(pipe -> Pipeline.lines(pipe)).parallel(CALLS, String::strip)))),
                named("stream", in -> count(Pipeline.from(CALLS.stream(lines(in), String::strip).iterator()))),
                named("collect", in -> CALLS.collect(lines(in), line -> line.equals("0") ? store(line) : line, Collectors.counting())),
                named("threadPerTask", in -> count(Pipeline.lines(in).parallel(CALLS.threadPerTask(), String::strip))),
                named("threadPerTask form", in -> CALLS.threadPerTask().map(lines(in), PipedInputTest::store).size()),
                named("timeouts", in -> TIMED.outcomes(lines(in), line -> line.equals("0") ? store(line) : line).size()),
                named("timeouts in a stage", in -> Pipeline.lines(in).parallel(TIMED, PipedInputTest::store).outcomes().count()),
                named("timeouts while computing", in -> TIMED.forComputing().outcomes(lines(in), PipedInputTest::store).size()),
                named("per-key limit", in -> CALLS.withLimitPer(_ -> "key", 1).map(lines(in), PipedInputTest::store).size()));
    }

    @ParameterizedTest
    @MethodSource("imports")
    void a_run_reads_the_whole_pipe_even_if_its_window_fills_up(Import slowImport) {
        Simulation.inManySchedules(simulation -> assertThat(slowImport.apply(download(simulation)).intValue()).isEqualTo(LINES));
    }

    static Stream<FanOut> policiesThatDiscardThreads() {
        return Stream.of(CALLS.threadPerTask(), TIMED, TIMED.withRetry(Retry.times(1).onTimeout()));
    }

    @ParameterizedTest
    @MethodSource("policiesThatDiscardThreads")
    void P8_the_readers_stay_alive_and_within_the_limit(FanOut policy) {
        Simulation.inFewSchedules(_ -> {
            for (int limit : List.of(1, 4)) {
                Set<Thread> readers = new HashSet<>();

                assertThat(policy.withLimit(limit).outcomes(recordingReaders(200, readers), PipedInputTest::store)).hasSize(200);
                assertThat(readers).hasSizeBetween(1, limit);
            }
        });
    }

    @Test
    void P8_no_reader_exits_after_a_burst_that_needed_more_threads_than_a_run_keeps() {
        Simulation.withSchedule(0, _ -> {
            Set<Thread> readers = new HashSet<>();

            long stored = count(Pipeline.from(recordingReaders(3_100, readers)).parallel(FanOut.limit(1_500).withWindow(1_500), line -> {
                Simulation.sleep(1);
                return line;
            }).drop(3_090));

            assertThat(stored).isEqualTo(10);
            assertThat(readers).hasSize(1_024 + 1);
        });
    }

    @Test
    void P5_cancellation_interrupts_a_read_on_behalf_of_another_thread() {
        Simulation.inManySchedules(simulation -> {
            Stream<String> quiet = Stream.of("0").peek(_ -> Context.runUnchecked(Blocking::untilCancelled));

            assertThatThrownBy(() -> CALLS.threadPerTask().withTimeout(ofSeconds(2)).map(quiet, String::strip))
                    .isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(2);
        });
    }

    /** Returns lines that can be read only while all earlier readers are alive. */
    private static Stream<String> recordingReaders(int lines, Set<Thread> readers) {
        return Stream.generate(() -> "line").limit(lines).peek(_ -> {
            readers.add(Thread.currentThread());
            assertThat(readers).allMatch(Thread::isAlive);
        });
    }

    private static long count(Pipeline<String> lines) throws InterruptedException {
        return lines.map(PipedInputTest::store).count();
    }

    private static String store(String line) throws InterruptedException {
        Simulation.sleep(5);
        return line;
    }

    private static Stream<String> lines(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, UTF_8)).lines();
    }

    /** Returns a pipe that receives one packet per second. */
    private static InputStream download(Simulation simulation) throws IOException {
        var pipe = new VirtualTimePipe();
        var out = new PipedOutputStream(pipe);
        simulation.runConcurrently(() -> {
            try (out) {
                for (int packet = 0; packet < PACKETS; packet++) {
                    out.write("0\n1\n2\n".getBytes(UTF_8));
                    pipe.packets.release();
                    Simulation.sleep(1);
                }
            } finally {
                pipe.packets.release(PACKETS);
            }
        });
        return pipe;
    }

    /** A pipe that delivers one packet per read. It waits on a semaphore, because the JDK's own wait would take real time. */
    private static final class VirtualTimePipe extends PipedInputStream {
        private final Semaphore packets = new Semaphore(0);

        @Override
        // Not synchronized, because the writer needs the monitor while this method waits.
        @SuppressWarnings("UnsynchronizedOverridesSynchronized")
        public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
                packets.acquire();
            } catch (InterruptedException e) {
                throw new InterruptedIOException(e.toString());
            }
            return super.read(buffer, offset, Math.min(length, 2 * LINES_PER_PACKET));
        }
    }
}
