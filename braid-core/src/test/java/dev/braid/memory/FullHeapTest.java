package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.SmallJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks, in a separate small JVM, that a run which needs more memory than the heap has fails, returns its permits and lets the JVM end.
 */
@Tag("slow")
class FullHeapTest {

    @ParameterizedTest
    @EnumSource(FullHeap.class)
    void P4_a_run_that_needs_more_memory_than_the_heap_has_fails(FullHeap what) throws IOException, InterruptedException {
        assertThat(SmallJvm.run(List.of(), FullHeap.class, what.name())).isEqualTo("OutOfMemoryError\n");
    }
}
