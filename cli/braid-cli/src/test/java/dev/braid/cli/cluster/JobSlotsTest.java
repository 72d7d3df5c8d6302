package dev.braid.cli.cluster;

import static dev.braid.cli.cluster.ProcessRequest.NO_RESERVATION;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobSlotsTest {

    private final List<Runnable> expiries = new ArrayList<>();

    @Test void only_the_job_that_has_reserved_a_slot_gets_it() throws InterruptedException {
        var slots = new JobSlots(1, expiries::add);

        assertThat(slots.tryReserve(7, ZERO)).isTrue();
        assertThat(slots.tryReserve(8, ZERO)).isFalse();
        assertThat(slots.tryAcquire(7, ZERO)).isTrue();
        expiries.forEach(Runnable::run);

        assertThat(slots.tryAcquire(NO_RESERVATION, ZERO)).isFalse();
    }

    @Test void an_expired_reservation_frees_its_slot_and_the_late_job_is_declined_without_waiting() throws InterruptedException {
        var slots = new JobSlots(1, expiries::add);
        assertThat(slots.tryReserve(7, ZERO)).isTrue();

        expiries.forEach(Runnable::run);

        assertThat(slots.tryAcquire(NO_RESERVATION, ZERO)).isTrue();
        assertThat(slots.tryAcquire(7, Duration.ofDays(1))).isFalse();
    }

    @Test void reserving_twice_for_the_same_job_takes_only_one_slot() throws InterruptedException {
        var slots = new JobSlots(2, expiries::add);

        assertThat(slots.tryReserve(7, ZERO)).isTrue();
        assertThat(slots.tryReserve(7, ZERO)).isTrue();

        assertThat(slots.tryAcquire(NO_RESERVATION, ZERO)).isTrue();
    }
}
