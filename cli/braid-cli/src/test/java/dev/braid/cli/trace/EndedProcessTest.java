package dev.braid.cli.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Observer.End;
import dev.braid.cli.trace.EndedProcess.Failure;
import dev.braid.cli.trace.EndedProcess.Result;
import dev.braid.cli.trace.EndedProcess.StartedProcess;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests removing command text from trace data. */
class EndedProcessTest {

    @Test
    void withoutCommand_removes_all_text_of_the_command() {
        EndedProcess process = ended(Optional.empty(), OptionalInt.of(127), "curl -u me:s3cret: command not found");

        assertThat(process.withoutCommand()).isEqualTo(
                new EndedProcess(7, List.of(), Optional.empty(), OptionalInt.of(127), Optional.empty(), Result.FAILURE, failure("")));
        assertThat(new EndedRun(1, End.FAILED, "", 0, 1, 0, OptionalLong.empty(), Optional.of(process)).withoutCommand().decisiveFailure())
                .contains(process.withoutCommand());
    }

    @Test
    void withoutCommand_removes_the_output_because_error_messages_repeat_the_input() {
        var process = new EndedProcess(
                7, List.of("cat"), Optional.of(new StartedProcess("/bin/cat", 12)), OptionalInt.of(127), Optional.empty(), Result.FAILURE,
                Optional.of(new Failure(
                        "127", "exit status 127", "s3cret", List.of("cat: s3cret: No such file or directory"), Optional.empty())));

        assertThat(process.withoutCommand().failure()).isEqualTo(failure(""));
    }

    private static EndedProcess ended(Optional<StartedProcess> started, OptionalInt status, String detail) {
        return new EndedProcess(7, List.of("curl -u me:s3cret"), started, status, Optional.empty(), Result.FAILURE, failure(detail));
    }

    private static Optional<Failure> failure(String detail) {
        return Optional.of(new Failure("127", "exit status 127", detail, List.of(), Optional.empty()));
    }
}
