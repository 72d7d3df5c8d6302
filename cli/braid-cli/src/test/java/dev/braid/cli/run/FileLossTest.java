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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands that would delete or overwrite files because a shell operator or an unexpanded placeholder is taken as a file name. */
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
            """)
    void a_destructive_mistake_is_rejected_and_the_suggested_command_works(String command, String files) throws Exception {
        String message = Objects.requireNonNull(catchThrowableOfType(UsageException.class, () -> run(command)).getMessage());
        assertThat(files()).isEqualTo("a.txt,b.txt");

        Result corrected = new Command().runLine(message.replaceFirst(".* command: braid run ", ""));

        assertThat(corrected.status()).as(message + corrected.err()).isZero();
        assertThat(files()).isEqualTo(files);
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
