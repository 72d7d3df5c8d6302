package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.Outcome;
import dev.braid.test.RecordingObserver;
import dev.braid.test.Schedule;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Members crash, hang and join at random times, under many thread schedules. */
class ClusterRacesTest {

    private static final int SCHEDULES = 200;

    private static Integer work(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(ofMillis(number % 5 * 20L));
            return number;
        });
    }

    /** Runs {@code disturbance} concurrently with 40 tasks, and checks that each task has exactly one outcome with the correct result. */
    private static void assertAllSucceedDespite(Consumer<Disturbance> disturbance) throws Exception {
        for (Schedule schedule : VirtualTime.schedules(SCHEDULES)) {
            Journal.clear();
            schedule.run(() -> {
                TestCluster cluster = Members.ofSlots(2, "a", "b", "c");
                var observer = new RecordingObserver();
                Thread disturber = BackgroundThread.start(() -> disturbance.accept(new Disturbance(cluster, new Random(schedule.seed()))));

                List<Outcome<Integer>> outcomes = CALLS.withObserver(observer).on(cluster).outcomes(numbers(40), ClusterRacesTest::work);

                assertThat(outcomes).isEqualTo(numbers(40).stream().map(number -> new Outcome.Success<>(number)).toList());
                assertThat(observer.recording().ended()).hasSize(40);
                disturber.join();
                Context.sleep(ofSeconds(1)); // gives a previously unreachable member time to learn that its tasks are no longer needed
            });
        }
    }

    private record Disturbance(TestCluster cluster, Random random) {

        /** Sleeps for a random part of the run, which takes about 300 ms in total. */
        void pause() {
            sleep(ofMillis(random.nextInt(150)));
        }

        static void sleep(Duration time) {
            try {
                Context.sleep(time);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void each_task_has_exactly_one_result_even_if_two_members_crash() throws Exception {
        assertAllSucceedDespite(disturbance -> {
            disturbance.pause();
            disturbance.cluster.kill("a");
            disturbance.pause();
            disturbance.cluster.kill("b");
        });
    }

    @Test
    void each_task_has_exactly_one_result_even_if_members_restart_with_the_same_names() throws Exception {
        assertAllSucceedDespite(disturbance -> {
            for (String member : List.of("a", "b")) {
                disturbance.pause();
                disturbance.cluster.kill(member);
                if (disturbance.random.nextBoolean()) {
                    disturbance.pause();
                }
                Members.start(disturbance.cluster, member);
            }
        });
    }

    @Test
    void each_task_has_exactly_one_result_even_if_members_hang_temporarily() throws Exception {
        assertAllSucceedDespite(disturbance -> {
            disturbance.pause();
            disturbance.cluster.hang("a");
            disturbance.pause();
            disturbance.cluster.hang("b");
            Disturbance.sleep(ofMillis(disturbance.random.nextInt(15_000)));
            disturbance.cluster.resume("a");
            disturbance.pause();
            disturbance.cluster.resume("b");
        });
    }

    @Test
    void P1_no_task_outlives_a_call_that_is_cancelled_at_a_random_time() throws Exception {
        for (Schedule schedule : VirtualTime.schedules(SCHEDULES)) {
            Journal.clear();
            schedule.run(() -> {
                TestCluster cluster = Members.ofSlots(2, "a", "b", "c");
                var random = new Random(schedule.seed());
                var context = Context.current().withCancel();
                Thread canceller = BackgroundThread.start(() -> {
                    Disturbance.sleep(ofMillis(random.nextInt(100)));
                    context.cancel(new IOException("not needed"));
                });

                try {
                    context.run(() -> CALLS.on(cluster).map(numbers(40), ClusterRacesTest::work));
                } catch (RuntimeException e) {
                    assertThat(e).hasRootCauseMessage("not needed");
                }

                int begun = Journal.entries().size();
                assertThat(Journal.running()).isEmpty();
                Context.sleep(ofSeconds(1));
                assertThat(Journal.entries()).hasSize(begun);
                canceller.join();
            });
        }
    }
}
