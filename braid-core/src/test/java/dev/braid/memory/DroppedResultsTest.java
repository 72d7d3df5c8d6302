package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.SmallJvm;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A thread that runs out of memory drops the call's results before cancelling anything. This test leaves a little of the heap free,
 * because the JDK may lose a virtual thread when the heap is completely full.
 */
@Tag("slow")
class DroppedResultsTest {

    @ParameterizedTest
    @ValueSource(strings = {"Pipeline.toList", "Pipeline.collect", "collect"})
    void P4_results_that_fill_the_heap_are_dropped_by_the_failing_thread(String form) throws Exception {
        assertThat(SmallJvm.run(List.of("-XX:+UseG1GC"), Program.class, form)).isEqualTo("dropped, thrown");
    }

    static final class Program {

        private static final int RESULTS = 1_750;

        private Program() {}

        public static void main(String[] arguments) throws InterruptedException {
            List<Integer> tasks = IntStream.rangeClosed(0, RESULTS).boxed().toList();
            FanOut policy = FanOut.limit(1).withWindow(1);
            try {
                List<byte[]> _ = switch (arguments[0]) {
                    case "collect" -> policy.collect(tasks, Program::load, Collectors.toList());
                    case "Pipeline.collect" -> Pipeline.from(tasks).parallel(policy, Program::load).collect(Collectors.toList());
                    default -> Pipeline.from(tasks).parallel(policy, Program::load).toList();
                };
            } catch (OutOfMemoryError expected) {
                System.out.print(", thrown");
            }
        }

        private static byte[] load(int task) {
            if (task < RESULTS) {
                return new byte[30_000];
            }
            Context.current().onCancel(_ -> System.out.print(awaitFreeHeap() ? "dropped" : "kept")); // the call waits for this action
            throw new OutOfMemoryError("Java heap space");
        }

        /** Returns whether garbage collection frees the results. Retries, because the sink may still be adding the last result. */
        private static boolean awaitFreeHeap() {
            return IntStream.range(0, 200).anyMatch(_ -> {
                System.gc();
                return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() < 32_000_000;
            });
        }
    }
}
