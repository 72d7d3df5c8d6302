package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code --pipe} with records that span several lines. */
class BlockRecordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            -L4 -N2                     ~ 8 8 2
            -N2 -L4                     ~ 8 8 2
            -L4 -n2                     ~ 8 8 2
            --max-lines=4 --max-args 2  ~ 8 8 2
            -L4 -N2 --block 5           ~ 8 8 2
            -L4                         ~ 18
            -L4 --block 3               ~ 4 4 4 4 2
            -L4 --block 32              ~ 8 10
            -L4 --block 32 --recend \\n ~ 8 10
            -L4 -N2 --header :          ~ 9 9 2
            -L4 -N2 --skip-first-line   ~ 8 8 1
            -L4 -N2 --recstart >        ~ 8 8 2
            -L0 -N9                     ~ 9 9
            -L65536 -N65536 --block 5   ~ 18
            """)
    void the_L_option_sets_the_number_of_lines_per_record(String options, String lineCounts) throws UsageException {
        Result result = Command.reading(">a\n".repeat(18)).run(("--pipe " + options + " wc -l").split(" ", -1));

        assertThat(result).isEqualTo(new Result(0, lineCounts.replace(' ', '\n') + "\n", ""));
    }

    @Test
    void no_record_in_a_large_input_is_split_across_blocks() throws UsageException {
        Result result = Command.reading("@read\nACGT\n+\n@III\n".repeat(50_000)).run("--pipe", "-L4", "--block", "100K", "wc", "-l");

        assertThat(result.out().lines().map(Integer::parseInt)).hasSizeGreaterThan(5).allMatch(lines -> lines % 4 == 0);
        assertThat(result.out().lines().mapToInt(Integer::parseInt).sum()).isEqualTo(200_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            --pipepart -a reads -L4  ~ use --pipe
            --pipe -Lx               ~ must be the number of lines in a record
            --pipe -L4 --recstart @  ~ also define what a record is
            """)
    void an_invalid_or_conflicting_record_size_is_rejected(String options, String message) {
        assertThatThrownBy(() -> new Command().run((options + " wc").split(" ", -1)))
                .isInstanceOf(UsageException.class).hasMessageContaining(message);
    }
}
