package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.test.LogLines;
import dev.braid.test.RecordingObserver;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cancellation propagates to the tasks that are running on members. */
@ExtendWith(Journal.class)
class ClusterCancelTest {

    /** Static because tasks are serialized and so cannot capture the cluster. */
    private static TestCluster clusterOfTasks;

    /** Fails in task 3 after a second; the other tasks run until they are cancelled. */
    private static Integer failAtThree(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(number == 3 ? ofSeconds(1) : ofHours(1));
            throw new IOException("disk on fire");
        });
    }

    @VirtualTimeTest(schedules = 20)
    void P3_nothing_starts_after_the_first_failure() {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");

        assertThatThrownBy(() -> CALLS.on(cluster).forEach(numbers(1_000), ClusterCancelTest::failAtThree))
                .isInstanceOf(IOException.class)
                .hasMessage("disk on fire");

        assertThat(Journal.entries()).hasSize(12);
        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_300));
    }

    @VirtualTimeTest
    void P1_the_call_waits_for_remote_tasks_to_finish_their_cleanup() {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        assertThatThrownBy(() -> CALLS.on(cluster).forEach(numbers(6), number -> Journal.record(() -> {
                    try {
                        return failAtThree(number);
                    } finally {
                        Context.shielded().run(() -> Context.sleep(ofSeconds(3)));
                    }
                })))
                .isInstanceOf(IOException.class);

        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(7), ofMillis(7_500));
    }

    @VirtualTimeTest
    void P1_interrupting_the_caller_cancels_the_remote_tasks() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        Thread caller = Thread.currentThread();
        VirtualTime.threads().newThread(() -> {
            VirtualTime.spend(ofSeconds(1));
            caller.interrupt();
        }).start();

        assertThatThrownBy(() -> CALLS.on(cluster).outcomes(numbers(100), _ -> Journal.record(() -> {
                    Context.sleep(ofHours(1));
                    return 1;
                })))
                .isInstanceOf(InterruptedException.class);

        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_300));
    }

    @VirtualTimeTest
    void P5_without_interrupts_a_remote_task_sees_cancellation_through_its_context() {
        TestCluster cluster = Members.ofSlots(4, "a");

        assertThatThrownBy(() -> CALLS.withoutInterrupts().on(cluster).forEach(numbers(4), number -> Journal.record(() -> {
                    if (number == 3) {
                        Context.sleep(ofSeconds(1));
                        throw new IOException("disk on fire");
                    }
                    while (!Context.current().isCancelled()) {
                        Context.shielded().run(() -> Context.sleep(ofMillis(50)));
                    }
                    return Thread.currentThread().isInterrupted();
                })))
                .isInstanceOf(IOException.class);

        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_500));
    }

    @VirtualTimeTest
    void P5_a_member_first_repeats_an_interrupt_after_five_seconds() {
        assertThat(timeToAbortCleanup(CALLS)).isBetween(ofSeconds(6), ofMillis(6_300));
    }

    @VirtualTimeTest
    void P5_a_member_applies_the_cleanup_time_of_the_caller() {
        assertThat(timeToAbortCleanup(CALLS.withCleanUpTime(ofSeconds(1)))).isBetween(ofSeconds(2), ofMillis(2_300));
    }

    /** Cancels a remote task after a second. The task then blocks in its cleanup until it is interrupted again. */
    private static Duration timeToAbortCleanup(FanOut policy) {
        assertThatThrownBy(() -> policy.on(Members.ofSlots(4, "a")).forEach(List.of(2, 3), number -> {
                    try {
                        failAtThree(number);
                    } catch (InterruptedException _) {
                        new CountDownLatch(1).await();
                    }
                }))
                .isInstanceOf(IOException.class);
        return VirtualTime.elapsed();
    }

    @VirtualTimeTest
    void P5_a_remote_task_that_ignores_cancellation_is_reported_as_stuck_on_the_caller() {
        TestCluster cluster = Members.ofSlots(4, "a");
        var observer = new RecordingObserver();

        assertThatThrownBy(() -> CALLS.withGrace(ofSeconds(2)).withObserver(observer).on(cluster).forEach(numbers(2), number -> {
                    if (number == 0) {
                        Context.sleep(ofSeconds(1));
                        throw new IOException("disk on fire");
                    }
                    Context.shielded().run(() -> Context.sleep(ofSeconds(5)));
                }))
                .isInstanceOf(IOException.class);

        assertThat(observer.recording().stuck()).extracting(stuck -> stuck.task().index()).containsExactly(1L);
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(5), ofMillis(5_200));
    }

    @VirtualTimeTest
    void P3_a_call_in_a_cancelled_context_sends_nothing() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a");
        var context = Context.current().withCancel();
        context.cancel();

        context.run(() -> assertThatThrownBy(() -> CALLS.on(cluster).map(numbers(3), ClusterCancelTest::failAtThree))
                .isInstanceOf(CancelledException.class));

        assertThat(Journal.entries()).isEmpty();
    }

    @VirtualTimeTest
    void closing_a_stream_cancels_the_remote_tasks() {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        try (Stream<Integer> results = CALLS.on(cluster).stream(numbers(100), number -> Journal.record(() -> {
            Context.sleep(number == 0 ? ofSeconds(1) : ofHours(1));
            return number;
        }))) {
            assertThat(results.iterator().next()).isZero();
        }

        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_300));
    }

    @VirtualTimeTest
    void an_unreachable_member_delays_a_cancelled_call_by_12_seconds_and_is_logged() {
        TestCluster cluster = Members.ofSlots(2, "a", "b");
        clusterOfTasks = cluster;

        List<String> log = LogLines.record(() -> assertThatThrownBy(() -> CALLS.on(cluster).forEach(numbers(4), _ -> Journal.record(() -> {
                    Context.sleep(ofSeconds(1));
                    if (Members.current().equals("b")) {
                        Context.sleep(ofMinutes(1));
                    }
                    clusterOfTasks.hang("b");
                    throw new IOException("disk on fire");
                })))
                .isInstanceOf(IOException.class));

        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(12), ofMillis(13_500));
        assertThat(log).anyMatch(line -> line.contains("member b") && line.contains("not confirmed"));
    }

    private static void failWithSlowAction(Integer number) throws Exception {
        Context.current().onCancel(_ -> {
            try {
                Context.sleep(ofSeconds(30));
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        Context.sleep(ofSeconds(1));
        throw new IOException("disk on fire");
    }

    @VirtualTimeTest(schedules = 20)
    void a_blocking_onCancel_action_does_not_delay_other_calls() throws Exception {
        TestCluster cluster = TestCluster.of("a");

        assertThatThrownBy(() -> CALLS.on(cluster).forEach(numbers(3), ClusterCancelTest::failWithSlowAction))
                .isInstanceOf(IOException.class);

        assertThat(CALLS.on(cluster).map(numbers(3), number -> number)).isEqualTo(numbers(3));
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(2));
        Context.sleep(ofMinutes(1)); // lets the onCancel actions finish
    }

    @VirtualTimeTest
    void a_stream_that_is_never_read_sends_nothing() throws Exception {
        var engine = new LossyEngine(1, 0);

        Stream<Integer> _ = CALLS.on(engine).stream(numbers(3), number -> number);
        Context.sleep(ofMinutes(1)); // the test also fails if a timer is still pending after this

        assertThat(engine.requests()).isZero();
    }
}
