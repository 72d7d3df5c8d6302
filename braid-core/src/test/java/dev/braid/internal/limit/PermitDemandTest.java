package dev.braid.internal.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.limit.PermitDemand.ArrivalDelay;
import dev.braid.internal.limit.PermitDemand.DemandGroup;
import dev.braid.internal.limit.PermitDemand.Forecast;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how many of an executor's tasks a pool expects. Other executors accept or reject commands based on that number. */
class PermitDemandTest {

    @Test
    void the_pool_expects_a_queued_task_as_soon_as_a_retrying_task_frees_the_only_slot() {
        var pool = new PermitPool(1);
        PermitRequest request = PermitRequest.of(pool);
        var demand = new PermitDemand(request, new LimitSet(List.of(request), List.of()), ArrivalDelay.BEHIND_RETRIES);
        DemandGroup tasks = demand.newGroup(Integer.MAX_VALUE);
        Forecast retrying = tasks.add(1, 1);
        tasks.add(1, 1);
        PermitSource attempt = retrying.newAttempt();
        assertThat(attempt.tryTake(1, List.of())).isTrue();
        attempt.release(1, 0);
        assertThat(pool.expected()).as("tasks expected during the backoff").isZero();

        retrying.close();

        assertThat(pool.expected()).as("tasks expected after the first task has finished").isEqualTo(1);
    }
}
