package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resuming the job logs of GNU parallel and of earlier versions, in which only the commands show what the inputs were. */
class LogWithoutChecksumsTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo {} {//} ::: d/b d/c    | echo {} {//} ::: d/a d/b d/c      | 1
            echo -j 1 {} ::: 1 2        | echo -j 1 {} ::: 0 1 2            | 1
            echo out/{}.txt ::: b c     | echo out/{}.txt ::: b a c         | 2
            echo ::: a b ::: 1 2        | echo ::: a b ::: 1 2 3            | 3
            echo ::: a ::: 12           | echo ::: a ::: 13                 | 1
            echo {2} {1} ::: a ::: b    | echo {2} {1} ::: b ::: a          | 1
            echo {} {//} ::: d/a d/b    | echo -e out/{}.txt x ::: d/a d/c  | 2
            echo {} ::: a.txt           | echo -n {} ::: a                  | 1
            ::: "echo rm x -n"          | ::: "echo rm x"                   | 1
            echo {} {}.bak ::: a        | echo {} {}.bak ::: a.bak          | 1
            echo id={} ::: 11 12        | echo -e id:{} ::: 1 12            | 1
            """)
    void the_run_stops_at_a_changed_line(String before, String now, int line) throws Exception {
        start(before);

        Result result = resume(now);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("cannot resume: line " + line + " ", "add new lines at the end");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo out/{}.txt {%}         | echo out/{}.txt {%}
            echo {%}                    | echo {%}
            echo https://old/{}?v=1     | echo https://new/{}?v=1
            echo {} x/{}                | echo {} x/{//}
            echo                        | echo {//}
            echo {#}                    | echo job {#}
            -N0 echo some constant      | echo
            echo                        | -N0 echo constant
            """)
    void unchanged_lines_are_skipped_even_if_the_command_has_changed(String before, String now) throws Exception {
        start(before + " ::: a b c d");

        Result result = resume(now + " ::: a b c d e");

        assertThat(result.status()).isZero();
        assertThat(result.out()).hasLineCount(1);
        assertThat(result.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo {}|cat", "cd .\necho {} {%}", "echo $(({}))", "cat <<END\n{}\nEND"})
    void a_changed_script_is_not_taken_for_a_changed_line(String script) throws Exception {
        start("'" + script + "' ::: 11 12");

        assertThat(resume("'" + script + "' ::: 11 12")).isEqualTo(new Result(0, "", ""));
        assertThat(resume("'set -e; " + script + "' ::: 11 12")).isEqualTo(new Result(0, "", ""));
        assertThat(resume("'" + script + "' ::: 11 13").err()).contains("cannot resume: line 2 ");
    }

    @Test
    void the_way_GNU_parallel_logs_quotes_and_newlines_is_not_taken_for_a_change() throws Exception {
        String columns = "\t:\t1.0\t1.0\t0\t0\t0\t0\t";
        Files.writeString(directory.resolve("log"), "1" + columns + "echo \"'a b'\"\n2" + columns + "echo 'c\0d'\n");

        assertThat(resume("'echo \"{}\"' ::: 'a b' 'c\nd' e")).isEqualTo(new Result(0, "e\n", ""));
    }

    @Test
    void a_quoted_CRLF_that_was_logged_as_LF_is_not_taken_for_a_change() throws Exception {
        start("echo ::: 1 ::: 'c\nd'");

        assertThat(resume("--csv echo ::: '1,\"c\r\nd\"'")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void a_failed_line_may_be_repaired() throws Exception {
        start("-k test ok = ::: bad ok");

        assertThat(resume("echo {#}:{} ::: repaired ok")).isEqualTo(new Result(0, "1:repaired\n", ""));
    }

    @Test
    void lines_that_were_added_later_may_move() throws Exception {
        start("echo ::: a");
        resume("echo ::: a b");

        assertThat(resume("echo {#}:{} ::: a new b")).isEqualTo(new Result(0, "3:new\n", ""));
    }

    private void start(String command) throws Exception {
        new Command().runLine("-j4 --joblog " + directory.resolve("log") + " " + command);
        Files.delete(directory.resolve("log.braid-sums"));
    }

    private Result resume(String command) throws UsageException {
        return new Command().runLine("--resume-failed --joblog " + directory.resolve("log") + " " + command);
    }
}
