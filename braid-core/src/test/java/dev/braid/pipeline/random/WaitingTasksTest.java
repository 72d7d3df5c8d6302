package dev.braid.pipeline.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random pipelines whose parallel tasks wait for one another and for the sink, to the extent that the concurrency limit, window and
 * result order allow. No pipeline may hang under any thread schedule. In virtual time, a hang is detected immediately, because no thread is
 * runnable and no timer is pending.
 */
@Tag("slow")
class WaitingTasksTest {

    private static final int PIPELINES = 300;
    private static final int ELEMENTS = 300;
    private static final int MAX_WINDOW = 8;

    /** The seed of a pipeline that combines the longest wait for a later task with the source's shortest distance to the sink. */
    private static final int TIGHTEST_SEED = 69_773;

    @Test
    void P4_tasks_that_wait_for_one_another_and_for_the_sink_do_not_hang() {
        runPipelines(policy -> policy);
    }

    /** The threads of a CPU-bound policy claim tasks and pull elements in batches. In this test, some of those tasks then block. */
    @Test
    void P4_tasks_that_block_under_a_CPU_bound_policy_do_not_hang() {
        runPipelines(FanOut::forComputing);
    }

    private static void runPipelines(UnaryOperator<FanOut> kind) {
        for (int seed : IntStream.concat(IntStream.of(TIGHTEST_SEED), IntStream.rangeClosed(1, PIPELINES)).toArray()) {
            Random random = new Random(seed);
            Simulation.withSchedule(seed, _ -> {
                List<CountDownLatch> received = latches();
                List<String> stages = new ArrayList<>();
                Pipeline<Integer> pipeline = pipeline(random, kind, received, stages);
                List<Integer> elements = new ArrayList<>();
                try {
                    pipeline.forEach(element -> {
                        elements.add(element);
                        received.get(element).countDown();
                    });
                } finally {
                    assertThat(elements).as("%s", stages).containsExactlyInAnyOrderElementsOf(numbers());
                }
            });
        }
    }

    private static List<Integer> numbers() {
        return IntStream.range(0, ELEMENTS).boxed().toList();
    }

    private static List<CountDownLatch> latches() {
        return Stream.generate(() -> new CountDownLatch(1)).limit(ELEMENTS).toList();
    }

    /**
     * Creates a pipeline with a parallel stage whose tasks wait. The upstream stages preserve order, and the downstream stages never
     * withhold an element.
     */
    private static Pipeline<Integer> pipeline(
            Random random, UnaryOperator<FanOut> kind, List<CountDownLatch> received, List<String> stages) {
        Pipeline<Integer> pipeline = random.nextBoolean() ? Pipeline.from(numbers()) : Pipeline.from(numbers().iterator());
        for (int i = random.nextInt(3); i > 0; i--) {
            pipeline = addPassingStage(pipeline, random, 5, stages);
        }
        if (random.nextInt(4) == 0) {
            pipeline = addWaitingSource(pipeline, random, received, stages);
        }
        pipeline = addWaitingStage(pipeline, random, kind, received, stages);
        for (int i = random.nextInt(3); i > 0; i--) {
            pipeline = addPassingStage(pipeline, random, 7, stages);
        }
        return pipeline;
    }

    private static Pipeline<Integer> addPassingStage(Pipeline<Integer> in, Random random, int kinds, List<String> stages) {
        int kind = random.nextInt(kinds);
        stages.add(List.of("map", "filter", "buffer", "merge", "parallel", "unordered", "balance").get(kind));
        return switch (kind) {
            case 0 -> in.map(element -> element);
            case 1 -> in.filter(_ -> true);
            case 2 -> in.buffer(1 + random.nextInt(3));
            case 3 -> in.merge(Pipeline.empty());
            case 4 -> in.parallel(FanOut.limit(1 + random.nextInt(3)), element -> element);
            case 5 -> in.parallelUnordered(FanOut.limit(1 + random.nextInt(3)), element -> element);
            default -> in.balance(1 + random.nextInt(3), branch -> branch);
        };
    }

    /**
     * Adds a map stage that sometimes blocks until the sink has received an earlier element. The map stage runs on the thread that pulls
     * elements for the next stage.
     */
    private static Pipeline<Integer> addWaitingSource(
            Pipeline<Integer> in, Random random, List<CountDownLatch> received, List<String> stages) {
        // To avoid a deadlock, this distance must exceed the longest distance from a waiting task to the later task that it awaits.
        int behind = MAX_WINDOW + 1 + random.nextInt(20);
        stages.add("source waits for " + behind + " behind");
        return in.map(element -> {
            if (element >= behind && element % 7 == 0) {
                received.get(element - behind).await();
            }
            return element;
        });
    }

    private static Pipeline<Integer> addWaitingStage(
            Pipeline<Integer> in, Random random, UnaryOperator<FanOut> kind, List<CountDownLatch> received, List<String> stages) {
        int limit = random.nextInt(5); // 0 means unlimited
        int window = 1 + random.nextInt(MAX_WINDOW);
        int order = random.nextInt(3);
        // A task may wait only for later tasks that can start before it finishes. With per-key ordering, a task never waits for a later
        // task, because the later task might have the same key and so be unable to start.
        int ahead = order == 2 ? 0 : random.nextInt(limit == 0 ? window + 1 : Math.min(limit, window));
        int behind = 1 + random.nextInt(3);
        List<Boolean> waits = Stream.generate(random::nextBoolean).limit(ELEMENTS).toList();
        List<CountDownLatch> begun = latches();
        stages.add("%s, limit %d, window %d, %d ahead, %d behind"
                .formatted(List.of("PARALLEL", "UNORDERED", "PER KEY").get(order), limit, window, ahead, behind));
        TaskFunction<Integer, Integer, Exception> task = element -> {
            begun.get(element).countDown();
            if (waits.get(element)) {
                begun.get(Math.min(element + ahead, ELEMENTS - 1)).await();
                if (element >= behind) {
                    received.get(element - behind).await();
                }
            }
            return element;
        };
        FanOut limited = kind.apply(limit == 0 ? FanOut.unlimited() : FanOut.limit(limit));
        // The default window is also large enough for these waits.
        FanOut policy = limit > 0 && random.nextBoolean() ? limited : limited.withWindow(window);
        return switch (order) {
            case 0 -> in.parallel(policy, task);
            case 1 -> in.parallelUnordered(policy, task);
            default -> in.parallelPer(element -> element % 3, policy, task);
        };
    }
}
