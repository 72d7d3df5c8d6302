package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resuming a run whose jobs have several inputs. */
class ResumedBatchesTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"-X", "-n3", "-n20", "-L2 --split-words"})
    void resuming_runs_exactly_the_missing_inputs_at_any_concurrency(String grouping) throws Exception {
        var random = new Random(93);
        Set<String> done = new HashSet<>();
        for (int count = 41; count < 60; count += 3) {
            Result result = resume(grouping + " -j" + random.nextInt(1, 9) + " echo", Numbers.numbers(1, count));

            assertThat(result.err()).isEmpty();
            assertThat(result.out().replace(' ', '\n').lines())
                    .containsExactlyElementsOf(Numbers.numbers(1, count).lines().filter(input -> !done.contains(input)).toList());

            List<String> kept = Files.readAllLines(log()).stream()
                    .filter(entry -> entry.contains("\techo "))
                    .sorted()
                    .filter(_ -> random.nextBoolean())
                    .toList();
            Files.write(log(), kept);
            done.clear();
            kept.forEach(entry -> done.addAll(List.of(entry.replaceAll(".*\techo | #.*", "").split(" ", -1))));
        }
    }

    @ParameterizedTest
    @CsvSource({"-n2, -n3", "-n2, -X", "-X, -n1", "-n1, -n2", "-n2, --pipe", "--pipe, -X", "-n1, --split-words"})
    void resuming_with_different_batch_options_is_rejected(String first, String second) throws Exception {
        resume(first + " true", "a\nb\n");

        assertThatThrownBy(() -> resume(second + " true", "a\nb\nc\n")).hasMessageContaining("cannot resume");
    }

    @Test
    void only_the_inputs_of_a_failed_job_may_change_between_runs() throws Exception {
        resume("-k -N2 test {1} = {2}", "a\nx\nb\nb\n");

        assertThat(resume("-N2 echo", "a\na\nb\nb\n")).isEqualTo(new Result(0, "a a\n", ""));
        assertThat(resume("-N2 echo", "a\na\nb\nc\n").err()).contains("cannot resume: the job log has other inputs for lines 3-4");
    }

    private Result resume(String command, String input) throws UsageException {
        return Command.reading(input).runLine("--resume-failed --joblog " + log() + " " + command);
    }

    private Path log() {
        return directory.resolve("log");
    }
}
