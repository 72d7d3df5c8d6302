package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that would write the wrong files, or none, because shell syntax or an unexpanded placeholder is taken literally. */
class FileLossTest {

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createInputs() throws IOException {
        Files.writeString(directory.resolve("a.txt"), "a");
        Files.writeString(directory.resolve("b.txt"), "b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            rm -f {.}.out ';' cp {} {.}.out                     → a.out,a.txt,b.out,b.txt
            rm -f '{.}.out;' cp {} 'my {.}'                     → a.txt,b.txt,my a,my b
            rm -f '{.}.out&&cp' {} {.}.out                      → a.out,a.txt,b.out,b.txt
            gzip '<' {} '>' {.}.z                               → a.txt,a.z,b.txt,b.z
            env A=1 timeout -s KILL 99 nice gzip '<{}' '>{.}.z' → a.txt,a.z,b.txt,b.z
            sed -i.old 's/a/b/;' {} '&&' cut -d ';' -f1 {}      → a.txt,a.txt.old,b.txt,b.txt.old
            -I% rm -f %.out ';' cp % %.out                      → a.txt,a.txt.out,b.txt,b.txt.out
            -I% 'cp % {.}.md; find {.}.md -exec rm {} +'        → a.txt,b.txt
            cp {} {.}.tmp ';' rm -f '{.}*.tmp'                  → a.txt,b.txt
            rm -f '{.}.out;/bin/cp' {} {.}.out                  → a.out,a.txt,b.out,b.txt
            -I{} mv {} {.}.md                                   → a.md,b.md
            -I% mv % {}.md                                      → a.txt.md,b.txt.md
            -I% 'mv % {/.}-{#}'                                 → a-1,b-2
            -I{} 'cat {} > {.}.md && rm {}'                     → a.md,b.md
            -I{} sh -c 'mv {} {.}.md'                           → a.md,b.md
            mv {} '[x]{1}'                                      → [x]a.txt,[x]b.txt
            mv {} x@{.}                                         → x@a,x@b
            -C '[.]' mv {1}.{2} '(x){1}'                        → (x)a,(x)b
            -C '[.]' "mv {1}.{2} '(x){1}'"                      → (x)a,(x)b
            echo {} '>' {.}.out                                 → a.out,a.txt,b.out,b.txt
            echo {} '>{.}.out'                                  → a.out,a.txt,b.out,b.txt
            echo x '>'                                          → a.txt,b.txt
            od {} -c '>' {.}.out                                → a.out,a.txt,b.out,b.txt
            echo {} '|' tee {.}.out                             → a.out,a.txt,b.out,b.txt
            cat {} '|' tr a '>' '|' tr -d b '>' {.}.up          → a.txt,a.up,b.txt,b.up
            touch git@{1}                                       → a.txt,b.txt,git@a.txt,git@b.txt
            echo git@{1} git status                             → a.txt,b.txt
            od -N 1 {} '2>&1' '&& rm {}'                        → ´´
            true '{};' rm {}                                    → ´´
            touch '$(basename {} .txt).md'                      → a.md,a.txt,b.md,b.txt
            touch '`basename {} .txt` 2'                        → a 2,a.txt,b 2,b.txt
            touch '$PWD/{}.md'                                  → a.txt,a.txt.md,b.txt,b.txt.md
            touch '"{.} 2"'                                     → a 2,a.txt,b 2,b.txt
            -I% touch % {.}.png                                 → a.png,a.txt,b.png,b.txt
            -I% touch {}.png %                                  → a.txt,a.txt.png,b.txt,b.txt.png
            -n 10 -I{} touch {} {.}.png                         → a.png,a.txt,b.png,b.txt
            -I{} dd if={} of={.}.png                            → a.png,a.txt,b.png,b.txt
            -I{} 'dd if={} of={#}.png'                          → 1.png,2.png,a.txt,b.txt
            -I{} sort {} -o {1}.out                             → a.txt,a.txt.out,b.txt,b.txt.out
            dd if=/dev/null of=root@{1}                         → a.txt,b.txt,root@a.txt,root@b.txt
            -C '[.]' dd if=/dev/null of=root@{1}                → a.txt,b.txt,root@a,root@b
            """)
    void a_mistake_is_rejected_and_the_suggested_command_works(String command, String files) throws Exception {
        String message = Objects.requireNonNull(catchThrowableOfType(UsageException.class, () -> run(command)).getMessage());
        assertThat(files()).isEqualTo("a.txt,b.txt");

        Result corrected = new Command().runLine(message.replaceFirst(".* command: braid run ", ""));

        assertThat(corrected.status()).as(message + corrected.err()).isZero();
        assertThat(files()).isEqualTo(files);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm -f '{.}*t'", "-k rm -f '{.}.tx?'", "-X -j1 rm -f '{.}.[a-z]xt'", "-n0 rm -f '*.txt'",
        "rm -f '{.}*.{txt,c}'"})
    void a_glob_that_would_match_fails_its_job_and_the_suggested_command_works(String command) throws Exception {
        Result result = run(command);
        assertThat(result.status()).isOne();
        assertThat(files()).isEqualTo("a.txt,b.txt");

        String corrected = result.err().lines().filter(line -> line.contains(" command: ")).findFirst().orElseThrow();
        assertThat(new Command().runLine(corrected.replaceFirst(".* command: braid run ", "")).status()).isZero();
        assertThat(files()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-X"})
    void a_glob_is_noticed_even_if_only_a_late_input_has_a_match(String options) throws Exception {
        Result result = Command.reading(Numbers.numbers(1, 40) + "a\n").runLine("--wd " + directory + " " + options + " rm -f '{}*.txt'");

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("instead of the files that match it");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            echo {} '>' {.}     → a.txt > a
            echo '$(ls {})'     → $(ls a.txt)
            -I% echo % {.}      → a.txt {.}
            echo root@{1}       → root@{1} a.txt
            """)
    void the_q_option_confirms_that_text_is_literal(String command, String output) throws Exception {
        assertThatThrownBy(() -> run(command)).hasMessageContaining("add -q");
        assertThat(run("-q " + command).out()).startsWith(output + "\n");
    }

    @Test
    void a_line_that_lists_several_files_stops_a_command_that_would_delete_none_of_them() throws Exception {
        Result result = Command.reading("a.txt b.txt\n").runLine("--wd " + directory + " rm -f");

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("line 1", "--split-words");
        assertThat(Command.reading("a.txt b.txt\n").runLine("--wd " + directory + " --split-words rm -f").status()).isZero();
        assertThat(files()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "sudo -u me /bin/rm -- x ';' ls", "xz -T 2 {} '|' wc", "perl -pi -e 1 {} '>' x", "sed -n p {} '|' grep -i x",
        "git -C x rm y ';' ls", "tee '<' {}", "rsync -a --delete {} x '&&' ls", "--header : rm {a} ';' ls {b}",
        "mv {} 'out;'", "flock x cp {} '>log'"
    })
    void a_shell_operator_passed_to_a_destructive_program_is_rejected(String command) {
        assertThatThrownBy(() -> run("--dry-run " + command)).hasMessageContaining("may delete or overwrite");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "sed -i 's/a/b/;' {}", "sed -i -e '1d;' -e '2d;' {}", "sed -Ei 's/[0-9]{2}//' {}", "-I{} sed -i 's/{.}/x/' {}",
        "cp -bS ';' {} x", "gzip --suffix '|' {}", "rm ::: ';' '>' '{.}'", "mv {} '{} | copy'", "mv {} 'R&D/{}'", "mv {} '<old>{}'",
        "find {} -exec rm {} ';'", "timeout 5 ssh {} rm x ';' ls", "-q rm {} ';'", "-q -I{} mv {} {.}", "'mv {} [x]\\{1\\}'",
        "-C , mv {1} {1}@{2}", "rename 's/(a){2}/b/' {}", "-I% 'ls % | xargs -I{} rm {}'", "cp '{.}&co' x", "perl -pi -e 'x;' {}"
    })
    void intentional_uses_of_operators_and_braces_are_accepted(String command) throws Exception {
        assertThat(run("--dry-run " + command).status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mv {} '[x](y){.}'", "'mv {} \"[x](y){1.}\"'"})
    void a_placeholder_after_a_bracket_is_replaced(String command) throws Exception {
        assertThat(run(command)).isEqualTo(new Result(0, "", ""));
        assertThat(files()).isEqualTo("[x](y)a,[x](y)b");
    }

    @ParameterizedTest
    @CsvSource({"mv {name} [x]{nme}, unknown column", "-I% mv % {name.}, left as text"})
    void no_file_is_moved_if_a_column_placeholder_would_stay_unexpanded(String command, String reason) throws Exception {
        assertThat(Command.reading("name\na.txt\nb.txt\n").runLine("--wd " + directory + " --header : " + command).err()).contains(reason);
        assertThat(files()).isEqualTo("a.txt,b.txt");
    }

    private Result run(String command) throws UsageException {
        return new Command().runLine("--wd " + directory + " " + command + " ::: a.txt b.txt");
    }

    private String files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().collect(Collectors.joining(","));
        }
    }
}
