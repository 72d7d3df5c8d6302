package dev.braid.cli.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.trace.EndedProcess.Failure;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that traces truncate commands and outputs, so that thousands of spans fit in memory. */
class TruncationTest {

    @Test
    void the_failure_message_of_a_batch_includes_its_line_range() {
        assertThat(CommandFailure.ofJob(2, new Failure("3", "exit status 3", "", List.of(), Optional.of("lines 3-4"))))
                .hasMessage("lines 3-4: exit status 3");
    }

    @Test
    void a_short_command_is_recorded_in_full() {
        assertThat(OtlpTrace.truncate(List.of("sh", "-c", "", "x".repeat(900)))).isEqualTo(List.of("sh", "-c", "", "x".repeat(900)));
    }

    @Test
    void only_the_start_of_a_long_command_is_kept() {
        assertThat(OtlpTrace.truncate(List.of("sh", "x".repeat(2_000), "y"))).isEqualTo(List.of("sh", "x".repeat(998) + "…"));
        assertThat(OtlpTrace.truncate(Collections.nCopies(5_000, ""))).hasSize(1_001).last().isEqualTo("…");
    }

    @Test
    void no_surrogate_pair_is_split() {
        String smiles = "\uD83D\uDE00".repeat(600);

        assertThat(OtlpTrace.truncate(List.of("a", smiles))).isEqualTo(List.of("a", "\uD83D\uDE00".repeat(499) + "…"));
        assertThat(CommandFailure.ofJob(4, new Failure("3", "exit status 3", "", List.of(smiles + "a"), Optional.empty())))
                .hasMessage("line 4: exit status 3\n…" + "\uD83D\uDE00".repeat(499) + "a");
    }

    @Test
    void only_the_end_of_a_long_output_is_kept() {
        CommandFailure failure = CommandFailure.ofJob(
                4, new Failure("3", "exit status 3", "", List.of("x".repeat(3_000), "no such host"), Optional.empty()));

        assertThat(failure).hasMessageStartingWith("line 4: exit status 3\n…xxx").hasMessageEndingWith("\nno such host").hasNoSuppressedExceptions();
        assertThat(failure.getMessage()).hasSizeLessThan(1_100);
        assertThat(failure.getStackTrace()).isEmpty();
        assertThat(CommandFailure.type(CommandFailure.ofRun("timeout", "stopped"))).isEqualTo("timeout");
        assertThat(CommandFailure.type(failure)).isEqualTo("3");
        assertThat(CommandFailure.type(new IllegalStateException())).isEqualTo("java.lang.IllegalStateException");
    }
}
