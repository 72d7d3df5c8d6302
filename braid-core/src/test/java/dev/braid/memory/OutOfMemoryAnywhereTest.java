package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that an {@link OutOfMemoryError} at any allocation in Braid's own code stops the run, reaches the caller, and leaks nothing. */
@Tag("slow")
class OutOfMemoryAnywhereTest {

    static Stream<Enum<?>> calls() {
        return Stream.of(SmallRun.values(), SmallPipeline.values()).flatMap(Stream::of);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void P4_a_call_terminates_no_matter_which_allocation_fails(Enum<?> call) throws Exception {
        assertThat(new AllocationSweep(call).firstFault(1, 1)).isNull();
    }

    /** A full heap stays full for a while, so allocations also fail in the code that handles the first failure. */
    @ParameterizedTest
    @MethodSource("calls")
    void P4_a_call_terminates_even_if_the_heap_stays_full_for_a_while(Enum<?> call) throws Exception {
        assertThat(new AllocationSweep(call).firstFault(5, 20)).isNull();
    }
}
