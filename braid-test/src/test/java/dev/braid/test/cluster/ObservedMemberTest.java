package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.Observer;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Journal.class)
class ObservedMemberTest {

    /** The members that ran each task, keyed by task index. */
    private final ConcurrentMap<Long, Set<String>> members = new ConcurrentHashMap<>();

    private final Observer observer = new Observer() {
        @Override
        public OfRun observe(Run run) {
            return new OfRun() {
                @Override
                public OfTask taskStarted(Task task) {
                    return new OfTask() {
                        @Override
                        public void ranAt(String member) {
                            members.computeIfAbsent(task.index(), _ -> ConcurrentHashMap.newKeySet()).add(member);
                        }
                    };
                }
            };
        }
    };

    @VirtualTimeTest
    void observers_learn_which_member_ran_a_task() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        CALLS.withObserver(observer).on(cluster).outcomes(numbers(8), number -> Journal.record(() -> {
            Context.sleep(ofSeconds(1));
            return 12 / (number - 4);
        }));

        assertThat(members).hasSize(8);
        Journal.entries().forEach(entry -> assertThat(members.get(entry.index())).containsExactly(entry.member()));
    }

    @VirtualTimeTest
    void observers_learn_which_members_ran_the_two_attempts_of_a_hedged_task() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        CALLS.withObserver(observer).withHedge(ofSeconds(1)).on(cluster).map(numbers(1), number -> Journal.record(() -> {
            Context.sleep(ofSeconds(Journal.entries().size() == 1 ? 60 : 1));
            return number;
        }));

        assertThat(members).isEqualTo(Map.of(0L, Set.of("a", "b")));
    }
}
