package dev.braid.cli.run;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import dev.braid.support.ManualHost;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that no job starts while Braid waits to see whether it has received the signal that a job died of. On the manual clock, that wait
 * and its margin last until 600 ms. The output is unordered, because ordered output sets timers that would move the clock too early.
 */
class HeldStartsTest {

    /** The first attempt of the run exits with 143. */
    private static final String SCRIPT = "sh -c 'mkdir \"$0/first\" 2>/dev/null && exit 143; echo done' ";

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"--rate 20/s", "--delay 50ms"})
    void paced_jobs_start_after_the_wait_without_timing_out_or_exceeding_the_rate(String pace) throws Exception {
        Path log = directory.resolve("log");

        Result result = Command.reading("a\nb\nc\n").withClock(clock -> {
            Command.awaitLines(2, log);
            advanceToTimer(clock, 600);
            Command.awaitLines(3, log);
            advanceToTimer(clock, 650);
        }).runLine("-k -j3 --unordered --task-timeout 200ms --joblog " + log + " " + pace + " " + SCRIPT + directory);

        assertThat(result.out()).as(result.err()).isEqualTo("done\ndone\n");
    }

    @Test
    void a_retry_whose_backoff_expires_during_the_wait_is_held_back() throws Exception {
        Result result = Command.reading("a\n").withClock(clock -> {
            advanceToTimer(clock, 50);
            advanceToTimer(clock, 600);
        }).runLine("--unordered --retries 2 --backoff 50ms " + SCRIPT + directory);

        assertThat(result).isEqualTo(new Result(0, "done\n", ""));
    }

    /** Fires the earlier timers, and then the one that is due at {@code millis}. Fails if no job is waiting for that time. */
    private static void advanceToTimer(ManualHost clock, long millis) {
        long due = ofMillis(millis).toNanos();
        for (int polls = 0; polls < 12_000; polls++) {
            long next = clock.nextTimer();
            if (next <= due) {
                clock.advance(ofNanos(next - clock.nanoTime()));
            }
            if (next == due) {
                return;
            }
            LockSupport.parkNanos(10_000_000);
        }
        throw new AssertionError("no job was held back until " + millis + " ms");
    }
}
