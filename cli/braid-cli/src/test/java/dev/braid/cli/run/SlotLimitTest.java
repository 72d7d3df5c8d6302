package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.plan.Delivery;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SlotLimitTest {

    private final AtomicInteger slots = new AtomicInteger(2);
    private final AtomicLong nanos = new AtomicLong();
    private SlotLimit limit = new SlotLimit(100, slots::get, Delivery.ORDERED, nanos::get);

    @Test void a_new_member_raises_the_limit_before_any_job_finishes() {
        assertThat(takeAll()).isEqualTo(2);

        setSlots(10);

        assertThat(takeAll()).isEqualTo(8);
    }

    @Test void losing_a_member_delays_new_jobs_until_the_excess_jobs_have_finished() throws Exception {
        takeAll();
        setSlots(1);

        finishOne();
        assertThat(takeAll()).isZero();
        finishOne();
        assertThat(takeAll()).isOne();
    }

    @Test void jobs_still_start_when_all_members_are_gone() throws Exception {
        takeAll();
        setSlots(0);

        finishOne();

        assertThat(takeAll()).isOne();
    }

    @Test void unordered_jobs_do_not_run_far_ahead_of_the_reader() throws Exception {
        limit = new SlotLimit(100, () -> 1, Delivery.UNORDERED, nanos::get);
        for (int i = 0; i < 2; i++) {
            assertThat(takeAll()).isOne();
            finishOne();
        }

        assertThat(takeAll()).isZero();
        limit.onPrinted();
        assertThat(takeAll()).isOne();
    }

    private void setSlots(int count) {
        slots.set(count);
        nanos.addAndGet(100_000_000);
    }

    private int takeAll() {
        int taken = 0;
        for (; taken < 100 && limit.hasRoom(); taken++) {
            limit.onTaken();
        }
        return taken;
    }

    private void finishOne() throws InterruptedException {
        limit.policy().forEach(List.of(1), _ -> {});
    }
}
