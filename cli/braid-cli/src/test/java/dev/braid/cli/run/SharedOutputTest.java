package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests commands such as {@code tar czf all.tgz}, in which every job would overwrite the same file. They work with {@code xargs}, which
 * passes all inputs to one process.
 */
class SharedOutputTest {

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createFiles() throws IOException {
        Files.writeString(directory.resolve("a"), "2\n");
        Files.writeString(directory.resolve("b"), "1\n");
        Files.writeString(directory.resolve("out"), "earlier\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "tar czf out", "tar cfz out", "tar -czvf out", "tar -cfout", "tar --create --file=out", "tar --file out -c -C .",
        "-I% nice -n 5 /bin/tar cf out %", "-k sort -o out", "sort -uo out {}", "sort -k 2 --output=out", "--dry-run jar cf out",
        "-X -j2 tar cf out", "-j1 --split-words sort -o out", "tar cfC out .", "tar cbf 20 out", "tar cz -f out",
        "--dry-run jar cmf manifest out", "--dry-run jar cvfe out Main"
    })
    void the_run_stops_before_the_shared_file_is_overwritten(String command) throws Exception {
        Result result = run("a\nb\n", command);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).hasLineCount(1).contains("every job would overwrite out;", "-X -j 1", "add -q");
        assertThat(directory.resolve("out")).hasContent("earlier\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "'tar cf out {}'", "'tar cf out'", "LC_ALL=C sort -o out", "'set -e; tar czf \"out\" {} && rm {}'", "'cat {} | sort -o out'",
        "'tar cf - {} | gzip > out'", "'find {} | tar cf out -T - 2> /dev/null'", "sh -c 'tar cf out \"$@\"' _",
        "'cd . && tar cf out {}'"
    })
    void a_simple_script_is_stopped_too_and_the_suggested_options_work(String command) throws Exception {
        assertThat(run("a\nb\n", command).err()).contains("every job would overwrite out;", "-X -j 1");
        assertThat(directory.resolve("out")).hasContent("earlier\n");

        assertThat(run("a\nb\n", "-X -j 1 " + command)).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void an_environment_variable_names_the_same_file_in_every_job() throws Exception {
        assertThat(run("a\nb\n", "--dry-run 'tar cf \"${PATH}/all.tar\" {}'").err()).contains("every job would overwrite /");
        assertThat(run("a\nb\n", "--dry-run 'for PATH in {}; do tar cf \"$PATH/all.tar\" .; done'").err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tar czf OUT {/}", "'sort -o OUT {/}'"})
    void an_absolute_path_names_the_same_file_in_every_directory(String command) throws Exception {
        Path out = directory.resolve("out");

        Result result = Command.reading(directory + "/a\n" + directory + "/b\n")
                .runLine("--wd {//} " + command.replace("OUT", out.toString()));

        assertThat(result.err()).contains("every job would overwrite " + out, "remove the placeholders from --wd, and use -X -j 1");
        assertThat(out).hasContent("earlier\n");
    }

    @Test
    void the_q_option_is_not_suggested_for_a_script() throws Exception {
        assertThat(run("a\nb\n", "'tar cf out {}'").err()).doesNotContain("-q");
    }

    @Test
    void a_file_that_does_not_exist_yet_is_protected_too() throws Exception {
        assertThat(run("a\nb\n", "sort -o new").err()).contains("every job would overwrite new;");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void in_pipe_mode_the_error_suggests_putting_the_job_number_in_the_file_name() throws Exception {
        assertThat(run("a\nb\n", "--pipe -N1 sort -o out").err()).contains("every job would overwrite out;", "put {#} in the name");
    }

    @Test
    void the_suggested_options_write_one_complete_file() throws Exception {
        assertThat(run("a\nb\n", "-X -j 1 sort -o out")).isEqualTo(new Result(0, "", ""));
        assertThat(directory.resolve("out")).hasContent("1\n2\n");
    }

    @Test
    void the_suggested_options_are_rejected_if_the_inputs_do_not_fit_in_one_job() throws Exception {
        assertThat(run("a\n".repeat(100_000), "-X -j 1 sort -o out").err()).contains("every job would overwrite out;", "tar -T");
    }

    @Test
    void a_run_with_only_one_job_may_overwrite_the_file() throws Exception {
        assertThat(run("a\n", "sort -o out")).isEqualTo(new Result(0, "", ""));
        assertThat(directory.resolve("out")).hasContent("2\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "-q tar czf out", "tar czf -", "tar cf /dev/null", "tar cf /dev/zero", "sort -o /dev/stdout", "tar cz",
        "tar czf {}.tgz {}", "sort -o out.{#} {}", "tar rf out", "tar -xf out", "tar -tvf archive.c", "sort -m -o out out", "sort -T/foo",
        "--wd {} tar czf out .", "env -C {} tar czf out .", "-n0 sort -o out a", "curl -o out", "--header : tar czf {a}.tgz {a}",
        "--cluster localhost:1 --no-secret tar czf out", "tar xf out", "sort -m -o out ./out", "--halt now,success=1 tar czf out",
        "'cd {} && tar cf out .'", "'tar cf out {} && mv out {}.tar'", "'sort -o out {}; cat < out'", "'tar cf out {} && ./upload'",
        "'tar cf $BRAID_SEQ.tar {}'", "'[ {} = a ] && tar cf out {}'", "'sort -o x.out {}; cat *.out'", "'tar c {} 2> out'",
        "--wd {} 'tar cf \"$PWD/out\" {}'", "--wd {} sh -c 'tar cf \"$PWD/out\" \"$1\"' _", "--wd {} chroot . tar cf /out",
        "'tar c {} >> out'", "'tar c {} > {}.tar'", "'ls {} > out'", "sh -c 'tar cf \"$1.tar\" \"$1\"' _", "ssh {} tar cf out x"
    })
    void safe_or_explicitly_quoted_commands_are_accepted(String command) throws Exception {
        String options = command.startsWith("--cluster") ? "" : "--wd " + directory + " ";

        Result result = Command.reading("a\nb\nc\n").runLine("--dry-run " + options + command);

        assertThat(result.status()).isZero();
        assertThat(result.err()).isEmpty();
    }

    private Result run(String input, String command) throws Exception {
        return Command.reading(input).runLine("--wd " + directory + " " + command);
    }
}
