package dev.braid.cli.run;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import dev.braid.support.ManualHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no job starts while Braid waits to see whether it has received the signal that a job died of. */
class HeldStartsTest {

    /** The first attempt of the run exits with 143. */
    private static final String SCRIPT = "sh -c 'mkdir \"$0/first\" 2>/dev/null && exit 143; echo done' ";

    @TempDir
    private Path directory = Path.of("");

    private final List<Long> wakeupMillis = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"--rate 20/s", "--delay 50ms"})
    void paced_jobs_start_after_the_wait_without_timing_out_or_exceeding_the_rate(String pace) throws Exception {
        Path log = directory.resolve("log");

        Result result = Command.reading("a\nb\nc\n").withClock(clock -> {
            for (int finished = 1; finished < 3; finished++) {
                Command.awaitLines(1 + finished, log);
                advanceToNextTimer(clock);
            }
        }).runLine("-k -j3 --unordered --task-timeout 200ms --joblog " + log + " " + pace + " " + SCRIPT + directory);

        assertThat(result.out()).as(result.err()).isEqualTo("done\ndone\n");
        assertThat(wakeupMillis).containsExactly(600L, 650L);
    }

    @Test
    void a_retry_whose_backoff_expires_during_the_wait_is_held_back() throws Exception {
        Path printed = directory.resolve("printed");

        Result result = Command.reading("a\n").createWhenPrinted(printed, "done").withClock(clock -> {
            advanceToNextTimer(clock);
            advanceToNextTimer(clock);
        }).runLine("--retries 2 --backoff 50ms " + SCRIPT + directory);

        assertThat(result).isEqualTo(new Result(0, "done\n", ""));
        assertThat(wakeupMillis).containsExactly(50L, 600L);
    }

    private void advanceToNextTimer(ManualHost clock) {
        for (int polls = 0; clock.nextTimer() == Long.MAX_VALUE; polls++) {
            assertThat(polls).as("polls while waiting for a timer").isLessThan(30_000);
            LockSupport.parkNanos(10_000_000);
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(clock.nextTimer());
        wakeupMillis.add(millis);
        clock.advance(ofMillis(millis).minusNanos(clock.nanoTime()));
    }
}
