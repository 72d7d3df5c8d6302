package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the command's examples from README.md. These are the only launcher tests in the fast tier. */
class ReadmeIT {

    private final Shell shell = new Shell(Shell.launcher().resolveSibling(""));

    @Test
    void P7_the_checksum_example_prints_the_same_output_as_sequential_md5sum() throws Exception {
        String files = "find braid-core/src -name '*.java' | sort | ";

        Result sums = shell.run(files + "./braid run -j 4 md5sum {}");

        assertThat(sums).isEqualTo(shell.run(files + "xargs md5sum"));
        assertThat(sums.out().lines()).hasSizeGreaterThan(100);
    }

    @Test
    void P2_the_failure_example_reports_the_failed_job_and_exits_with_status_1() throws Exception {
        String readme = Files.readString(Shell.launcher().resolveSibling("README.md"));
        String example = readme.lines().filter(line -> line.startsWith("    printf ")).findFirst().orElseThrow();

        Result result = shell.run(example);

        assertThat(result.status()).isEqualTo(1);
        assertThat(List.of(result.err(), readme)).allSatisfy(text -> assertThat(text)
                .contains("line 3 (\"0\"): exit status 2", ": expr 100 / 0", "stopped at the first failure, line 3 (\"0\")"));
    }
}
