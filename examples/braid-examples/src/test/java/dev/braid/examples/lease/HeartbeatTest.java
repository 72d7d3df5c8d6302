package dev.braid.examples.lease;

import static dev.braid.examples.lease.Heartbeat.withHeartbeat;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.examples.Tenant;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatTest {

    private static final Duration INTERVAL = ofSeconds(10);
    private static final Duration LEASE = INTERVAL.multipliedBy(4);

    enum Fault { NONE, SEND_FAILS, LEASE_LOST, DEADLINE }

    @ParameterizedTest
    @CsvSource({"NONE, 20 sent", "SEND_FAILS, HTTP 503", "LEASE_LOST, lease lost", "DEADLINE, deadline"})
    void an_outbox_relay_agrees_with_a_loop_that_renews_between_rows(Fault fault, String result) throws Exception {
        var loop = new Outbox(fault);
        assertThat(VirtualTime.<String, Exception>call(() -> loop.resultOf(loop::relayInLoop))).isEqualTo(result);

        VirtualTime.explore(20, () -> {
            var outbox = new Outbox(fault);

            assertThat(outbox.resultOf(() -> outbox.relayWithHeartbeat(LEASE, INTERVAL))).isEqualTo(result);

            Duration expiry = outbox.expiry;
            Context.sleep(ofHours(1));
            assertThat(outbox.expiry).as("no renewal follows the call").isEqualTo(expiry);
            assertThat(outbox.sent).isNotEmpty().isEqualTo(loop.sent);
        });
    }

    @VirtualTimeTest(schedules = 200)
    void work_that_races_with_a_drain_has_its_lease_renewed_or_does_not_start() {
        CancellableContext batch = Context.current().withCancel();
        List<String> events = new ArrayList<>();
        VirtualTime.threads().newThread(batch::drain).start();

        Throwable thrown = catchThrowable(() -> batch.run(() -> withHeartbeat(INTERVAL, () -> events.add("renewed"), () -> {
            events.add("started");
            return workFor(ofSeconds(25));
        })));

        assertThat(thrown == null || thrown instanceof CancelledException).as("%s", thrown).isTrue();
        assertThat(events).isEqualTo(thrown == null ? List.of("started", "renewed", "renewed") : List.of());
    }

    @VirtualTimeTest(schedules = 20)
    void a_task_that_is_running_during_a_drain_still_gets_its_heartbeat() throws Exception {
        CancellableContext batch = Context.current().withCancel();
        List<String> events = new ArrayList<>();

        batch.run(() -> FanOut.limit(1).forEach(List.of(1), _ -> {
            batch.drain();
            withHeartbeat(INTERVAL, () -> events.add("renewed"), () -> workFor(ofSeconds(25)));
        }));

        assertThat(events).hasSize(2);
    }

    @VirtualTimeTest(schedules = 20)
    void a_drain_reaches_the_batch_that_holds_the_lease() {
        CancellableContext batch = Context.current().withCancel();
        List<Integer> finished = new ArrayList<>();

        assertThatThrownBy(() -> batch.run(() -> withHeartbeat(INTERVAL, batch::drain, () -> FanOut.limit(1).map(List.of(1, 2), row -> {
            workFor(ofSeconds(100));
            return finished.add(row);
        })))).isInstanceOf(CancelledException.class);

        assertThat(finished).containsExactly(1);
    }

    @VirtualTimeTest(schedules = 20)
    void a_renewal_that_hangs_stops_the_work_before_the_lease_expires() {
        assertThatThrownBy(() -> withHeartbeat(INTERVAL, () -> Context.sleep(ofHours(1)), () -> workFor(ofHours(1))))
                .isInstanceOf(TaskTimeoutException.class);

        assertThat(VirtualTime.elapsed()).isLessThan(LEASE);
    }

    @VirtualTimeTest(schedules = 20)
    void a_renewal_that_ignores_interrupts_stops_the_work_before_the_lease_expires() {
        var outbox = new Outbox(Fault.NONE);
        TaskRunnable<IOException> stuck = () -> Context.shielded().run(() -> Context.sleep(LEASE));

        assertThatThrownBy(() -> withHeartbeat(INTERVAL, stuck, outbox::sendAll))
                .isInstanceOf(TaskTimeoutException.class);

        assertThat(outbox.sent).hasSize(4); // 28 seconds of work
    }

    /** {@code spend} runs no other thread, just as when CPU-bound work occupies every carrier. */
    @VirtualTimeTest(schedules = 50)
    void work_that_starves_the_heartbeat_past_its_lease_does_not_succeed() {
        assertThatThrownBy(() -> withHeartbeat(INTERVAL, () -> {}, () -> computeFor(LEASE)))
                .isInstanceOf(TaskTimeoutException.class)
                .hasMessageContaining("forComputing()");
    }

    @VirtualTimeTest(schedules = 50)
    void a_late_renewal_does_not_hide_that_the_heartbeat_was_starved() {
        assertThatThrownBy(() -> withHeartbeat(INTERVAL, () -> {}, () -> {
            workFor(ofSeconds(15));
            computeFor(LEASE);
            return Context.shielded().call(() -> workFor(ofHours(1)));
        })).isInstanceOf(TaskTimeoutException.class);
    }

    @VirtualTimeTest(schedules = 50)
    void the_failure_of_work_that_starved_the_heartbeat_is_not_lost() {
        assertThatThrownBy(() -> withHeartbeat(INTERVAL, () -> {}, () -> {
            computeFor(LEASE);
            throw new IOException("disk full");
        })).hasStackTraceContaining("disk full");
    }

    @VirtualTimeTest(schedules = 20)
    void a_failed_renewal_is_thrown_even_if_the_work_exits_after_the_lease_has_expired() {
        assertThatThrownBy(() -> withHeartbeat(INTERVAL, HeartbeatTest::loseLease,
                () -> Context.shielded().call(() -> workFor(ofHours(1))))).isInstanceOf(IOException.class);
    }

    @VirtualTimeTest(schedules = 20)
    void work_that_delays_renewals_but_stays_within_its_lease_succeeds() throws Exception {
        String result = withHeartbeat(INTERVAL, () -> {}, () -> {
            for (int step = 0; step < 5; step++) {
                workFor(ofSeconds(1));
                computeFor(ofSeconds(28));
            }
            return "done";
        });

        assertThat(result).isEqualTo("done");
    }

    @VirtualTimeTest(schedules = 20)
    void a_long_lease_outlasts_many_missed_renewals_but_not_all() throws Exception {
        Duration lease = INTERVAL.multipliedBy(60);

        assertThat(withHeartbeat(lease, INTERVAL, () -> {}, () -> computeFor(INTERVAL.multipliedBy(58)))).isEqualTo("done");
        assertThatThrownBy(() -> withHeartbeat(lease, INTERVAL, () -> {}, () -> computeFor(lease)))
                .isInstanceOf(TaskTimeoutException.class);
    }

    @VirtualTimeTest
    void an_interval_that_is_too_long_for_the_lease_is_rejected_before_the_work_starts() {
        assertThatThrownBy(() -> withHeartbeat(ofSeconds(39), INTERVAL, () -> {}, HeartbeatTest::loseLease))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at most a quarter");
    }

    @VirtualTimeTest(schedules = 20)
    void renewals_that_take_almost_their_whole_timeout_keep_the_work_running() throws Exception {
        assertThat(withHeartbeat(INTERVAL, () -> Context.sleep(ofSeconds(9)), () -> workFor(ofHours(1)))).isEqualTo("done");
    }

    @VirtualTimeTest(schedules = 20)
    void shielded_work_keeps_its_lease_after_the_deadline() {
        var outbox = new Outbox(Fault.DEADLINE);
        Context request = Context.current().withTimeout(ofSeconds(15));

        assertThatThrownBy(() -> Tenant.callAs("acme", () -> request.call(
                        () -> withHeartbeat(INTERVAL, outbox::renew, () -> Context.shielded().call(outbox::sendAll)))))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(outbox.sent).hasSize(20);
    }

    @VirtualTimeTest(schedules = 20)
    void work_that_finishes_does_not_interrupt_a_renewal() throws Exception {
        List<Duration> renewals = new ArrayList<>();
        TaskRunnable<IOException> slow = () -> {
            Context.sleep(ofSeconds(8));
            renewals.add(VirtualTime.elapsed());
        };

        assertThat(withHeartbeat(INTERVAL, slow, () -> workFor(ofSeconds(15)))).isEqualTo("done");

        assertThat(renewals).containsExactly(ofSeconds(18));
    }

    @VirtualTimeTest(schedules = 20)
    void work_that_finishes_while_a_renewal_hangs_returns_its_result_when_the_renewal_times_out() throws Exception {
        assertThat(withHeartbeat(INTERVAL, () -> Context.sleep(ofHours(1)), () -> workFor(ofSeconds(15)))).isEqualTo("done");

        assertThat(VirtualTime.elapsed()).isEqualTo(INTERVAL.multipliedBy(2));
    }

    @VirtualTimeTest(schedules = 20)
    void a_lost_lease_is_reported_even_if_the_work_swallows_its_cancellation() {
        assertThatThrownBy(() -> withHeartbeat(INTERVAL, HeartbeatTest::loseLease, () -> {
            try {
                return workFor(ofHours(1));
            } catch (CancelledException | InterruptedException e) {
                return "half done";
            }
        })).hasMessage("lease lost");
    }

    @VirtualTimeTest
    void a_race_succeeds_although_the_lease_is_lost() throws Exception {
        String result = FanOut.unlimited().race(() -> workFor(ofHours(1)), HeartbeatTest::loseLease);

        assertThat(result).isEqualTo("done");
    }

    private static String workFor(Duration time) throws InterruptedException {
        Context.sleep(time);
        return "done";
    }

    private static String computeFor(Duration time) {
        VirtualTime.spend(time);
        return "done";
    }

    private static String loseLease() throws IOException {
        throw new IOException("lease lost");
    }

    /** Twenty rows that take more than three lease durations to send. Each fault occurs between the seventh row and the eighth. */
    private static final class Outbox {

        private final Fault fault;
        private final List<String> sent = new ArrayList<>();
        private Duration expiry = LEASE;

        Outbox(Fault fault) {
            this.fault = fault;
        }

        String resultOf(TaskCallable<Integer, IOException> relay) throws InterruptedException {
            Context request = Context.current().withTimeout(fault == Fault.DEADLINE ? ofSeconds(52) : ofHours(1));
            try {
                return Tenant.callAs("acme", () -> request.call(relay)) + " sent";
            } catch (IOException e) {
                return String.valueOf(e.getMessage());
            } catch (DeadlineExceededException e) {
                return "deadline";
            }
        }

        int relayInLoop() throws IOException, InterruptedException {
            for (int row = 0; row < 20; row++) {
                renew();
                send(row);
            }
            return sent.size();
        }

        int relayWithHeartbeat(Duration leaseDuration, Duration interval) throws IOException, InterruptedException {
            return withHeartbeat(leaseDuration, interval, this::renew, this::sendAll);
        }

        int sendAll() throws IOException, InterruptedException {
            for (int row = 0; row < 20; row++) {
                send(row);
            }
            return sent.size();
        }

        private void renew() throws IOException {
            assertThat(Tenant.current()).isEqualTo("acme");
            if (fault == Fault.LEASE_LOST && sent.size() >= 7) {
                throw new IOException("lease lost");
            }
            expiry = VirtualTime.elapsed().plus(LEASE);
        }

        private void send(int row) throws IOException, InterruptedException {
            Context.sleep(ofSeconds(7));
            assertThat(VirtualTime.elapsed()).isLessThan(expiry);
            if (fault == Fault.SEND_FAILS && row == 7) {
                throw new IOException("HTTP 503");
            }
            sent.add(Tenant.current() + " " + row);
        }
    }
}
