package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests lists of different lengths that {@code :::+} or {@code ::::+} pairs. */
class PairedListsTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ::: a b c :::+ 1 2                  | line 3 ("c")
            ::: a :::+ 1 2                      | line 2 ("2")
            ::: a b :::+ 1 2 :::+ x             | line 2 ("2")
            ::: x y ::: a b :::+ 1              | line 2 ("b")
            --link ::: a b c :::+ 1 2           | line 3 ("c")
            :::: @short ::::+ @long             | line 50001 ("50001")
            :::: @long ::::+ @empty             | line 1 ("1")
            --header : :::: @long ::::+ @short  | line 50000 ("50001")
            --csv :::: @long ::::+ @short       | line 50001 ("50001")
            """)
    void lists_of_different_lengths_are_refused_before_any_job_starts(String lists, String line) throws Exception {
        Files.writeString(directory.resolve("empty"), "");
        Files.writeString(directory.resolve("short"), Numbers.numbers(1, 50_000));
        Files.writeString(directory.resolve("long"), Numbers.numbers(1, 50_001));

        Result result = new Command().runLine("-k " + lists.replaceFirst(":::", "echo :::").replace("@", directory + "/"));

        assertThat(result.status()).isOne();
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains(line + " cannot be paired: the other list is shorter", "add --link and drop the +");
    }

    @ParameterizedTest
    @CsvSource({"1, b", "3, 3"})
    void a_stream_of_the_wrong_length_fails_the_run(int length, String unpaired) throws Exception {
        Result result = Command.reading(Numbers.numbers(1, length)).runLine("-k echo ::: a b ::::+ -");

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("(\"" + unpaired + "\") cannot be paired");
    }

    @Test
    void link_repeats_the_shorter_list() throws Exception {
        assertThat(new Command().runLine("--link echo ::: a b c ::: 1 2")).isEqualTo(new Result(0, "a 1\nb 2\nc 1\n", ""));
    }
}
