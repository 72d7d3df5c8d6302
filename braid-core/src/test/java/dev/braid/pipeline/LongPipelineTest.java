package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.support.SmallJvm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends many elements through five stages, including a parallel stage, in a JVM with only six bytes of heap per element. */
@Tag("slow")
class LongPipelineTest {

    /** The number of elements, which can be raised with {@code -Dbraid.pipeline.elements}. */
    private static final long ELEMENTS = Long.getLong("braid.pipeline.elements", 10_000_000);

    @Test
    void P8_memory_does_not_grow_with_the_number_of_elements() throws Exception {
        assertThat(SmallJvm.run(List.of("-XX:+ExitOnOutOfMemoryError"), LongPipelineTest.class, String.valueOf(ELEMENTS)))
                .isEqualTo("sum of " + ELEMENTS / 2 + "\n");
    }

    /** Runs in the JVM with the small heap. */
    public static void main(String[] args) throws Exception {
        long sizes = Pipeline.range(0, Long.parseLong(args[0]))
                .map(x -> x + 1)
                .parallel(FanOut.limit(2), x -> x * 3)
                .filter(x -> x % 2 == 0)
                .batch(1_000)
                .map(List::size)
                .fold(0L, Long::sum);
        System.out.print("sum of " + sizes + "\n");
    }
}
