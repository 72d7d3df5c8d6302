package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.SmallJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A run that exhausts the heap must fail, release its permits and let the JVM exit. Each scenario runs in a separate JVM with a small heap.
 */
@Tag("slow")
class FullHeapTest {

    @ParameterizedTest
    @EnumSource(FullHeap.class)
    void P4_a_run_that_exhausts_the_heap_throws_OutOfMemoryError(FullHeap what) throws IOException, InterruptedException {
        // The GC overhead limit depends on timing, and can reject an allocation even after the run has freed the heap.
        assertThat(SmallJvm.run(List.of("-XX:-UseGCOverheadLimit"), FullHeap.class, what.name())).isEqualTo("OutOfMemoryError\n");
    }
}
