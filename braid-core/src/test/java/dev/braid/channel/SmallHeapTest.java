package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.SmallJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No memory is leaked by closed channels, or by operations that complete, time out or are interrupted. */
@Tag("slow")
class SmallHeapTest {

    @ParameterizedTest
    @EnumSource(SmallHeapProgram.class)
    void the_program_runs_in_a_heap_of_64_megabytes(SmallHeapProgram program) throws IOException, InterruptedException {
        assertThat(SmallJvm.run(List.of("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"), SmallHeapProgram.class, program.name()))
                .isEqualTo(program + " is done\n");
    }
}
