package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;

/** Members respond to their first request at different times. The first member to respond must not receive all the tasks. */
@ExtendWith(Journal.class)
class InitialPlacementTest {

    @VirtualTimeTest(schedules = 30)
    void a_member_that_responds_a_second_later_gets_its_share() throws Exception {
        TestCluster cluster = Members.ofSlots(64, "a", "b");
        cluster.hang("b");
        BackgroundThread.startAfter(ofSeconds(1), () -> cluster.resume("b"));

        List<String> members = CALLS.on(cluster).map(numbers(16), _ -> Journal.work(ofSeconds(5)));

        assertThat(Collections.frequency(members, "b")).isEqualTo(8);
        assertThat(Journal.entries()).filteredOn(entry -> entry.member().equals("a")).allMatch(entry -> entry.start().isZero());
    }

    @VirtualTimeTest(schedules = 10)
    void tasks_reserved_for_a_member_that_never_responds_run_elsewhere_after_2_seconds() throws Exception {
        TestCluster cluster = Members.ofSlots(64, "a", "b");
        cluster.hang("b");

        CALLS.on(cluster).map(numbers(16), _ -> Journal.work(ofSeconds(5)));

        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(7));
    }

    @VirtualTimeTest(schedules = 10)
    void short_tasks_do_not_wait_for_a_member_that_has_not_responded() throws Exception {
        TestCluster cluster = Members.ofSlots(64, "a", "b");
        cluster.hang("b");

        CALLS.on(cluster).map(numbers(16), _ -> Journal.work(ofMillis(10)));

        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(100));
    }
}
