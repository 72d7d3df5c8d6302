package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Observer;
import dev.braid.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each form returns its results in input order or in completion order, as documented, no matter when the tasks finish (P7). */
class RandomCompletionOrderSpecTest {

    private static final int TASKS = 150;

    static Stream<Combination> withResults() {
        return Combination.runningAllTasks().filter(combination -> combination.form() != Form.FOR_EACH);
    }

    @ParameterizedTest
    @MethodSource("withResults")
    void P7_each_form_returns_results_in_its_documented_order_when_tasks_finish_in_random_order(Combination combination) throws Exception {
        for (int seed = 0; seed < 3; seed++) {
            List<Integer> endOrder = randomEndOrder(combination.concurrency(TASKS), seed);
            List<CountDownLatch> endOf =
                    Stream.generate(() -> new CountDownLatch(1)).limit(TASKS).toList();
            // For each task, the task that finishes just before it. The first task to finish is its own predecessor.
            int[] predecessor = new int[TASKS];
            for (int i = 0; i < TASKS; i++) {
                predecessor[endOrder.get(i)] = endOrder.get(Math.max(0, i - 1));
            }
            var observer = new Observer() {
                @Override
                public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                    endOf.get((int) task.index()).countDown();
                }
            };

            List<Integer> results = combination.run(combination.policy().withObserver(observer), TASKS, task -> {
                if (predecessor[task] != task) {
                    endOf.get(predecessor[task]).await();
                }
                return task;
            });

            List<Integer> expected = combination.form().isOrdered()
                    ? IntStream.range(0, TASKS).boxed().toList()
                    : endOrder;
            assertThat(results).as("seed %d", seed).isEqualTo(expected);
        }
    }

    /** Returns a random completion order that is feasible when {@code atOnce} tasks run at a time. */
    private static List<Integer> randomEndOrder(int atOnce, int seed) {
        var random = new Random(seed);
        List<Integer> endOrder = new ArrayList<>();
        for (int first = 0; first < TASKS; first += atOnce) {
            List<Integer> block = new ArrayList<>(
                    IntStream.range(first, Math.min(TASKS, first + atOnce)).boxed().toList());
            Collections.shuffle(block, random);
            endOrder.addAll(block);
        }
        return endOrder;
    }
}
