package dev.braid.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the progress output of a child process, both in a terminal (tmux) and without a terminal. */
@Tag("slow")
class ProgressTest {

    private static final int LINES = 180;
    private static final Duration POLL = Duration.ofMillis(20);

    @TempDir
    private Path directory = Path.of("");

    /**
     * Prints to standard output and standard error for long enough to span many redraws, using two writes per line. Waits for a signal file
     * before the first line and after the last line.
     */
    static final class Program {

        public static void main(String[] args) throws InterruptedException {
            FanOut.limit(1).withName("job").withObserver(Progress.toTerminal()).forEach(IntStream.range(0, LINES).boxed().toList(), number -> {
                await(Path.of(args[0], "begin"));
                PrintStream stream = number % 2 == 0 ? System.out : System.err;
                stream.print("line ");
                stream.flush();
                Context.sleep(Duration.ofMillis(8));
                stream.println(number);
                if (number == LINES - 1) {
                    await(Path.of(args[0], "end"));
                }
            });
        }

        private static void await(Path file) throws InterruptedException {
            while (!Files.exists(file)) {
                Context.sleep(POLL);
            }
        }
    }

    private List<String> program() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(java, "-cp", System.getProperty("java.class.path"), Program.class.getName(), directory.toString());
    }

    private String tmux(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                Stream.concat(Stream.of("tmux", "-S", directory.resolve("socket").toString()), Stream.of(arguments)).toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.strip();
    }

    private void startInTerminal() throws Exception {
        assumeThat(Stream.of(System.getenv("PATH").split(File.pathSeparator)))
                .as("tmux must be installed").anyMatch(bin -> Files.isExecutable(Path.of(bin, "tmux")));
        Path script = Files.writeString(
                directory.resolve("script"), "trap : INT; unset CI; '" + String.join("' '", program()) + "'; echo ended; exec sleep 100\n");
        tmux("-f", "/dev/null", "new-session", "-d", "-x", "100", "-y", "20", "sh", script.toString());
        awaitScreen(screen -> screen.contains("0/180 done"));
    }

    /** Waits until the screen contents, including the scrollback, match the predicate, and returns them. */
    private String awaitScreen(Predicate<String> isWanted) throws Exception {
        String screen = "";
        for (int tries = 0; tries < 15_000 && !isWanted.test(screen); tries++) {
            Thread.sleep(POLL);
            screen = tmux("capture-pane", "-p", "-S", "-");
        }
        assertThat(screen).matches(isWanted);
        return screen;
    }

    private void assertWholeScreenScrolls() throws Exception {
        assertThat(tmux("display-message", "-p", "#{scroll_region_upper} #{scroll_region_lower}")).isEqualTo("0 19");
    }

    @AfterEach
    void closeTerminal() throws Exception {
        if (Files.exists(directory.resolve("socket"))) {
            tmux("kill-server");
        }
    }

    @Test
    void the_progress_line_does_not_corrupt_task_output_on_stdout_or_stderr() throws Exception {
        startInTerminal();
        Files.createFile(directory.resolve("begin"));
        awaitScreen(screen -> screen.contains("179/180 done"));
        Files.createFile(directory.resolve("end"));

        List<String> lines = awaitScreen(screen -> screen.endsWith("ended")).lines().toList();

        assertThat(lines.subList(0, LINES)).isEqualTo(IntStream.range(0, LINES).mapToObj(number -> "line " + number).toList());
        assertThat(lines).hasSize(LINES + 2).element(LINES).asString().startsWith("job: 180 done in ");
        assertWholeScreenScrolls();
    }

    @Test
    void the_terminal_is_restored_after_ctrl_c() throws Exception {
        startInTerminal();

        tmux("send-keys", "C-c");

        assertThat(awaitScreen(screen -> screen.contains("ended"))).doesNotContain("done");
        assertWholeScreenScrolls();
    }

    @Test
    void plain_progress_lines_are_printed_without_a_terminal_if_CI_is_set() throws Exception {
        var builder = new ProcessBuilder(program());
        builder.environment().put("CI", "true");
        Process process = builder.start();
        try (BufferedReader errors = process.errorReader()) {
            assertThat(errors.readLine()).startsWith("job: 0/180 done, 1 running, time left unknown");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
