package dev.braid.cli.run;

import static dev.braid.cli.run.Command.awaitLines;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.MachineStatus;
import dev.braid.cli.plan.MachineRoom;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --memfree} and {@code --load}, which hold jobs back while memory is low or the load is high. */
class MachineGateTest {

    /**
     * A script for two jobs. The first time it runs, the job "young" creates the file {@code taken} to simulate using up memory. The job
     * "old" runs until "young" has been terminated.
     */
    private static final String OLD_AND_YOUNG = """
            cd "$0"
            if [ $1 = old ]; then
              touch old; until [ -e ended ]; do sleep 0.01; done
            elif [ ! -e ended ]; then
              echo discarded; trap 'touch ended; exit' TERM; touch taken; while :; do sleep 0.01; done
            fi 2>/dev/null
            echo $1
            """;

    /** A machine with 1 GB of memory. */
    private record Machine(LongSupplier free, LongSupplier running) implements MachineStatus {

        @Override
        public long totalMemory() {
            return 1 << 30;
        }

        @Override
        public long freeMemory() {
            return free.getAsLong();
        }

        @Override
        public long load() {
            return running.getAsLong();
        }
    }

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"100, 4, 100, 3, true", "100, 4, 99, 3, false", "100, 4, 100, 4, false", "0, 0, 5, 0, true", "0, 0, 5, 1, false"})
    void a_job_starts_only_if_enough_memory_is_free_and_the_load_is_low(
            long memory, double maxLoad, long free, long load, boolean hasRoom) {
        var gate = new MachineGate(new MachineRoom(memory, maxLoad), new Machine(() -> free, () -> load), _ -> {});

        assertThat(gate.hasRoom()).isEqualTo(hasRoom);
    }

    /** The first pause lets the previous job show up in the load. An interrupt reveals a pause, because only a pause responds to it. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void the_gate_pauses_before_each_reading_of_the_load(int readingsBeforeInterrupt) {
        var readings = new AtomicInteger();
        Runnable interruptIfDue = () -> {
            if (readings.get() == readingsBeforeInterrupt) {
                Thread.currentThread().interrupt();
            }
        };
        LongSupplier highOnce = () -> {
            int load = readings.incrementAndGet() == 1 ? 9 : 0;
            interruptIfDue.run();
            return load;
        };
        var gate = new MachineGate(new MachineRoom(0, 4), new Machine(() -> 100, highOnce), _ -> {});

        interruptIfDue.run();
        boolean hasRoom = gate.awaitRoom();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(hasRoom).isFalse();
        assertThat(readings).hasValue(readingsBeforeInterrupt);
    }

    @Test
    void a_memfree_value_above_the_total_memory_is_rejected() {
        assertThatThrownBy(() -> Command.reading("a\n").on(new Machine(() -> 100, () -> 0)).run("--timeout", "5", "--memfree", "2G", "echo"))
                .isInstanceOf(UsageException.class)
                .hasMessage("--memfree: this machine has only 1024 MB of memory, so no job would ever start; use a smaller size");
    }

    @Test
    void a_retry_waits_for_the_load_to_drop() throws Exception {
        var polls = new AtomicInteger();
        LongSupplier highAfterFailure =
                () -> exists("failed") && polls.incrementAndGet() < 3 ? 9 : exists("failed") ? createForZero("idle") : 0;

        Result result = Command.reading("a\n").on(new Machine(() -> 100, highAfterFailure)).run(
                "-j1", "--load", "4", "--retries", "2", "sh", "-c", "cd $0; touch failed; [ -e idle ] && echo $1", directory.toString());

        assertThat(result).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void the_newest_job_is_terminated_and_rerun_if_free_memory_falls_below_half_of_memfree() throws Exception {
        Result result = oldAndYoung(() -> exists("taken") && !exists("ended") ? 49 : 100).run(
                "-j2", "--memfree", "100", "sh", "-c", OLD_AND_YOUNG, directory.toString());

        assertThat(result)
                .isEqualTo(new Result(0, "old\nyoung\n", "braid run: line 2 (\"young\") was terminated because memory is low, "
                        + "and will be rerun later\n"));
    }

    @Test
    void waiting_for_memory_does_not_count_toward_the_job_timeout() throws Exception {
        var polls = new AtomicInteger();
        var command = oldAndYoung(() -> {
            if (exists("ended") && polls.incrementAndGet() == 5) { // by now, the job "young" is waiting for memory
                createForZero("waiting");
            }
            return exists("taken") && !exists("freed") ? 49 : 100;
        }).createWhenPrinted(directory.resolve("printed"), "old\n").withClock(clock -> {
            awaitLines(0, directory.resolve("printed"));
            awaitLines(0, directory.resolve("waiting"));
            clock.advance(ofSeconds(3));
            createForZero("freed");
        });

        Result result = command.run("-j2", "--memfree", "100", "--task-timeout", "2", "sh", "-c", OLD_AND_YOUNG, directory.toString());

        assertThat(result.status()).as(result.err()).isZero();
        assertThat(result.out()).isEqualTo("old\nyoung\n");
    }

    @Test
    void a_job_waiting_for_memory_is_cancelled_when_the_run_halts() throws Exception {
        Path log = directory.resolve("log");

        Result result = oldAndYoung(() -> exists("taken") ? 49 : 100).run(
                "-j2", "--memfree", "100", "--halt", "soon", "--joblog", log.toString(), "sh", "-c", OLD_AND_YOUNG + "exit 3",
                directory.toString());

        assertThat(result.out()).isEqualTo("old\n");
        assertThat(result.err()).contains("0 done, 1 failed, 1 cancelled");
        assertThat(Files.readAllLines(log)).hasSize(2).last().asString().startsWith("1\t");
    }

    @Test
    void low_memory_does_not_terminate_the_only_running_job() throws Exception {
        var polls = new AtomicInteger();
        LongSupplier shortWhileRunning = () -> !exists("taken") ? 100 : polls.incrementAndGet() < 3 ? 0 : createForZero("seen");

        Result result = Command.reading("a\n").on(new Machine(shortWhileRunning, () -> 0)).run(
                "--memfree", "100", "sh", "-c", "cd $0; touch taken; until [ -e seen ]; do sleep 0.01; done; echo $1",
                directory.toString());

        assertThat(result).isEqualTo(new Result(0, "a\n", ""));
    }

    /** Returns a command whose second input line arrives only after the first job has started. */
    private Command oldAndYoung(LongSupplier freeMemory) {
        var lines = new SequenceInputStream(Command.lines("old\n"), Command.linesAfter(directory.resolve("old"), "young\n"));
        return new Command().in(lines).on(new Machine(freeMemory, () -> 0));
    }

    private boolean exists(String file) {
        return Files.exists(directory.resolve(file));
    }

    private long createForZero(String file) {
        try {
            Files.writeString(directory.resolve(file), "");
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
