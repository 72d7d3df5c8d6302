package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an output file never overwrites an input, another output, or a file of another kind. */
class OverwriteTest {

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void setUp() throws Exception {
        Path list = Files.writeString(directory.resolve("list"), "a\n");
        Files.createLink(directory.resolve("hard"), list);
        Files.createSymbolicLink(directory.resolve("soft"), list);
        Files.createSymbolicLink(directory.resolve("dangling"), Path.of("new"));
        Files.createLink(Files.createDirectories(directory.resolve("out/1")).resolve("stdout"), list);
        Files.writeString(Files.createDirectory(directory.resolve("old.waiting")).resolve("1.out"), "a\n");
        assertThat(Files.writeString(directory.resolve("script"), "#!/bin/sh\n").toFile().setExecutable(true)).isTrue();
        String json = braid("run --jsonl --joblog @log --report @a.html --trace @trace echo ::: a").out();
        for (String name : List.of("a.jsonl", "b.jsonl", "b")) {
            Files.writeString(directory.resolve(name), json);
        }
        Files.writeString(directory.resolve("utf16"), "a warning\n" + json, StandardCharsets.UTF_16);
        Files.writeString(directory.resolve("c.jsonl.gz"), "compressed");
        Files.writeString(directory.resolve("site.html"), "<!doctype html>\n<html lang=\"en\">\n<head>\n<title>Braid</title>\n");
        Files.writeString(directory.resolve("profile"), "[\n{\"ph\":\"X\",\"name\":\"compile\",\"pid\":1}\n]\n");
        Files.writeString(directory.resolve("b.html"), Files.readString(directory.resolve("a.html")).replace("\"at\":1", "\"at\":2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            report @a.jsonl @b.jsonl                          | --compare
            report @a.jsonl @b                                | JSON lines
            report @a.jsonl @utf16                            | JSON lines
            report @a.jsonl @c.jsonl.gz                       | other data
            report @a.jsonl @site.html                        | other data
            report --compare @a.jsonl @b @list                | other data
            report @a.jsonl @log                              | a job log
            report @a.jsonl @trace                            | a trace
            report @a.html @b.html                            | --compare
            report @a.html                                    | is an input file
            report @a.jsonl                                   | already exists
            report --compare @a.jsonl @b @b.jsonl             | JSON lines
            run --report @b echo ::: a                        | JSON lines
            run --report @log echo ::: a                      | a job log
            run --trace @a.html echo ::: a                    | a report
            run --joblog @b echo ::: a                        | JSON lines
            run --joblog @hard -a @list echo                  | it is an input file
            run --joblog +@soft echo :::: @list               | it is an input file
            run --joblog @new --report @./new echo ::: a      | already used by --joblog
            run --report @dangling --trace @new echo ::: a    | already used by --report
            run --joblog @new --results @new/ echo ::: a      | already used by --joblog
            run --joblog @list echo ::: a                     | other data
            run --joblog @soft --resume echo ::: a            | not a job log
            run --report @site.html echo ::: a                | other data
            run --trace @profile echo ::: a                   | other data
            run --joblog +@a.html echo ::: a                  | a report
            run --joblog +@script @script ::: a               | the command
            run --joblog=+@script sh @script ::: a            | the command
            run --joblog +@hard cat ::: @list                 | the command
            run --results @out -a @list echo                  | it is an input file
            run --results @out cat ::: @out/1/stdout          | the command
            run --results @out --joblog @out/1/stderr echo    | already used by --joblog
            run --joblog @old -a @old.waiting/1.out echo      | it is an input file
            run --joblog @dangling --results @list/x echo     | cannot create the directory
            """)
    void a_refused_command_changes_no_file(String command, String reason) throws Exception {
        Map<Path, Integer> before = contents();

        assertThatThrownBy(() -> braid(command)).isInstanceOf(UsageException.class).hasMessageContaining(reason);
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "report @a.jsonl @a.html",
        "report @a.html @new.html",
        "report --compare @a.html @b.html @new.html",
        "run --joblog @log --report @a.html --trace @trace --results @out ls ::: @log @a.html @trace",
        "run --results @new/results --joblog @new/log echo ::: a",
        "run --joblog +@list echo ::: a",
        "report --compare @a.jsonl @b @a.html",
        "run --joblog /dev/null --report /dev/null -a /dev/null echo"
    })
    void outputs_can_be_regenerated(String command) throws Exception {
        assertThat(braid(command).status()).isZero();
        assertThat(braid(command).status()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --joblog | ¶
            --joblog | Seq⇥Host⇥Starttime⇥JobRuntime⇥Send⇥Receive⇥Exitval⇥Signal⇥Command¶1⇥:⇥17984
            --joblog | 1⇥ssh -p 22 ann@host⇥1798442971.299⇥     0.002⇥0⇥2⇥0⇥0⇥echo a¶
            --report | ¶
            --trace  | [¶¶]¶
            """)
    void a_blank_file_or_an_unfinished_one_of_the_same_kind_is_replaced(String option, String content) throws Exception {
        Files.writeString(directory.resolve("old"), content.replace('¶', '\n').replace('⇥', '\t'));

        assertThat(braid("run " + option + " @old echo ::: a").status()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"--joblog, log", "--report, a.html", "--trace, trace"})
    void an_output_that_was_cut_short_is_replaced(String option, String name) throws Exception {
        Path file = directory.resolve(name);
        Files.writeString(file, Files.readString(file).substring(0, Math.toIntExact(Files.size(file) / 2)));

        assertThat(braid("run " + option + " @" + name + " echo ::: a").status()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"--joblog, gnu-pipe.log", "--joblog, gnu-appended.log", "--joblog, killed.log", "--report, run.html"})
    void an_output_of_an_earlier_version_or_of_GNU_parallel_is_replaced(String option, String name) throws Exception {
        try (InputStream sample = OverwriteTest.class.getResourceAsStream("stored/" + name)) {
            Files.copy(sample, directory.resolve(name));
        }

        assertThat(braid("run " + option + " @" + name + " echo ::: a").status()).isZero();
    }

    @Test
    void a_job_fails_instead_of_overwriting_its_input_with_its_result() throws Exception {
        Path stored = directory.resolve("out/1/stdout");

        Result result = Command.reading(stored + "\n").run("--results", directory.resolve("out").toString(), "cat");

        assertThat(result.status()).isEqualTo(1);
        assertThat(stored).hasContent("a");
    }

    /** Runs a subcommand, replacing each {@code @} with the test's directory. */
    private Result braid(String command) throws UsageException {
        Stream<String> args = Stream.of(command.split(" ", -1)).skip(1).map(word -> word.replace("@", directory + "/"));
        return command.startsWith("run")
                ? new Command().run(args.toArray(String[]::new))
                : new Command().report(args.map(Bytes::of).toList());
    }

    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> hashes = new HashMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                hashes.put(file, Files.isRegularFile(file) ? Arrays.hashCode(Files.readAllBytes(file)) : 0);
            }
        }
        return hashes;
    }
}
