package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code --tmpdir} option. */
class TemporaryDirectoryTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void large_output_is_buffered_in_the_directory_and_deleted_afterward() throws UsageException {
        Result result = new Command().run("--tmpdir=" + directory, "head -c 3000000 /dev/zero; ls {} >&2", ":::", directory.toString());

        assertThat(result.err()).startsWith("braid-run-");
        assertThat(result.out()).hasSize(3_000_000);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void jobs_receive_the_directory_as_TMPDIR() throws UsageException {
        assertThat(new Command().run("--tempdir=" + directory, "printenv", ":::", "TMPDIR").out()).isEqualTo(directory + "\n");
    }

    @Test
    void a_relative_path_stays_valid_in_another_working_directory() throws Exception {
        Result result = new Command().run("--tmpdir", ".", "--wd=" + directory, "printenv", ":::", "TMPDIR");

        assertThat(result.out()).isEqualTo(Path.of("").toRealPath() + "\n");
    }
}
