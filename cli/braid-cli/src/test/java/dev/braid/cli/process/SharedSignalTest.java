package dev.braid.cli.process;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedSignalTest {

    private static final TerminationStatus SUCCEEDED = new TerminationStatus(0, 0);
    private static final TerminationStatus FAILED = new TerminationStatus(1, 0);
    private static final TerminationStatus TERMINATED = new TerminationStatus(0, Signal.TERM);

    private final List<TerminationStatus> failures = new ArrayList<>();
    private Duration elapsed = ZERO;
    private Runnable onPause = () -> {};
    private boolean isWatchdogSignaled;

    private final SharedSignal signal = new SharedSignal(() -> isWatchdogSignaled, new SharedSignal.Clock() {
        @Override
        public long nanoTime() {
            return elapsed.toNanos();
        }

        @Override
        public void pause(long nanos) {
            elapsed = elapsed.plusNanos(nanos);
            onPause.run();
        }
    });

    @ParameterizedTest
    @CsvSource({"true, 0, 0", "true, 1, 0", "true, 0, 9", "false, 0, 15", "false, 0, 2", "false, 0, 1", "false, 143, 0", "false, 130, 0"})
    void a_signaled_child_is_interrupted_even_if_it_exits_before_the_handler_runs(boolean reachesWatchdog, int status, int killedBy) {
        isWatchdogSignaled = reachesWatchdog;
        onPause = signal::markCancelling;

        assertThat(isInterrupted(new TerminationStatus(status, killedBy))).isTrue();
        assertThat(failures).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "15, 0", "0, 9", "0, 11"})
    void an_ordinary_exit_causes_no_wait(int status, int killedBy) {
        assertThat(isInterrupted(new TerminationStatus(status, killedBy))).isFalse();
        assertThat(elapsed).isZero();
    }

    @Test
    void children_that_kill_themselves_fail_after_a_single_wait() {
        assertThat(List.of(TERMINATED, TERMINATED, TERMINATED)).noneMatch(this::isInterrupted);

        assertThat(failures).hasSize(3);
        assertThat(elapsed).isEqualTo(ofMillis(500));
    }

    @Test
    void a_signal_that_reaches_only_the_children_causes_a_single_wait_and_is_then_forgotten() {
        isWatchdogSignaled = true;

        assertThat(List.of(TERMINATED, FAILED, SUCCEEDED)).noneMatch(this::isInterrupted);
        signal.markCancelling();

        assertThat(failures).containsExactly(TERMINATED, FAILED);
        assertThat(elapsed).isEqualTo(ofMillis(500));
        assertThat(signal.hasReachedAll()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void a_child_that_killed_itself_does_not_hide_a_later_shutdown(boolean reachesWatchdog, int minutesLater) {
        assertThat(isInterrupted(TERMINATED)).isFalse();
        elapsed = elapsed.plusMinutes(minutesLater);
        isWatchdogSignaled = reachesWatchdog;
        onPause = signal::markCancelling;

        assertThat(isInterrupted(TERMINATED)).isTrue();
    }

    @Test
    void the_wait_outlasts_a_stall_of_the_whole_JVM() {
        onPause = () -> {
            elapsed = ofMinutes(1);
            onPause = signal::markCancelling;
        };

        assertThat(isInterrupted(TERMINATED)).isTrue();
    }

    @Test
    void a_child_that_succeeds_in_a_drain_is_interrupted_if_the_signal_reaches_the_watchdog_last() {
        signal.markDraining();
        assertThat(isInterrupted(SUCCEEDED)).isFalse();

        onPause = () -> isWatchdogSignaled = true;

        assertThat(isInterrupted(SUCCEEDED)).isTrue();
    }

    @Test
    void a_child_that_succeeds_in_a_drain_is_interrupted_if_a_false_alarm_may_hide_its_signal() {
        isWatchdogSignaled = true;
        assertThat(isInterrupted(SUCCEEDED)).isFalse();

        signal.markDraining();

        assertThat(isInterrupted(SUCCEEDED)).isTrue();
    }

    @Test
    void a_child_that_kills_itself_later_in_a_drain_fails() {
        signal.markDraining();
        assertThat(isInterrupted(TERMINATED)).isTrue();

        elapsed = elapsed.plusSeconds(2);

        assertThat(isInterrupted(TERMINATED)).isFalse();
    }

    @Test
    void a_child_that_fails_during_the_wait_is_held_back_and_still_counts_as_failed() throws Exception {
        var other = new FutureTask<>(() -> isInterrupted(FAILED));
        onPause = () -> {
            Thread thread = Thread.ofPlatform().start(other);
            while (thread.getState() != Thread.State.BLOCKED) {
                assertThat(other).isNotDone();
                LockSupport.parkNanos(1_000_000);
            }
            isWatchdogSignaled = true;
            signal.markCancelling();
        };

        assertThat(isInterrupted(TERMINATED)).isTrue();
        assertThat(other.get()).isFalse();
        assertThat(failures).containsExactly(FAILED);
    }

    @Test
    void a_child_that_succeeds_during_the_wait_is_not_held_back() {
        var other = new FutureTask<>(() -> isInterrupted(SUCCEEDED));
        onPause = () -> {
            runUntilBlocked(other);
            assertThat(other.resultNow()).isFalse();
            signal.markCancelling();
        };

        assertThat(isInterrupted(TERMINATED)).isTrue();
    }

    @Test
    void a_job_that_arrives_during_the_wait_is_blocked_until_the_verdict() throws Exception {
        var arrival = new FutureTask<>(signal::awaitVerdict);
        onPause = () -> {
            runUntilBlocked(arrival);
            assertThat(arrival).isNotDone();
            onPause = () -> {};
        };

        assertThat(isInterrupted(TERMINATED)).isFalse();
        assertThat(arrival.get()).isTrue();
        assertThat(signal.awaitVerdict()).isFalse();
    }

    @Test
    void starts_are_held_back_for_the_whole_wait_even_if_a_busy_machine_prolongs_it() {
        var heldUntil = new AtomicReference<>(ZERO);
        signal.onWait(time -> heldUntil.set(elapsed.plus(time)));
        onPause = () -> {
            elapsed = elapsed.plusMillis(50);
            assertThat(heldUntil.get()).isGreaterThan(elapsed);
        };

        assertThat(isInterrupted(TERMINATED)).isFalse();
        assertThat(heldUntil).hasValue(elapsed.plusMillis(100));
    }

    @Test
    void a_normal_end_of_the_input_causes_no_wait() {
        assertThat(signal.hasCutInput(() -> false)).isFalse();
        assertThat(elapsed).isZero();
    }

    @Test
    void a_signal_to_the_process_group_cuts_the_input_but_does_not_interrupt_the_children() {
        assertThat(isInterrupted(TERMINATED)).as("an earlier false alarm").isFalse();
        onPause = signal::markCancelling;

        assertThat(signal.hasCutInput(() -> true)).isTrue();
        assertThat(signal.hasReachedAll()).isFalse();
        assertThat(List.of(SUCCEEDED, FAILED)).noneMatch(this::isInterrupted);
    }

    @Test
    void a_signal_that_reaches_only_the_sentinel_does_not_cut_the_input() {
        assertThat(signal.hasCutInput(() -> true)).isFalse();
    }

    private static void runUntilBlocked(FutureTask<?> task) {
        Thread thread = Thread.ofPlatform().start(task);
        while (!task.isDone() && thread.getState() != Thread.State.BLOCKED) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private boolean isInterrupted(TerminationStatus end) {
        return signal.hasInterrupted(end, () -> failures.add(end));
    }
}
