package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.braid.fixtures.shell.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher in tmux, and tests what appears on the screen and the response to keys such as Ctrl-C. */
@Tag("slow")
class TerminalIT {

    private final String forever = "86400." + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);
    /** Each test has its own tmux server, so that it cannot connect to a previous server that is still shutting down. */
    private final String server = "braid-" + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void open() throws Exception {
        assumeInstalled("tmux");
        tmux("-f", "/dev/null", "new-session", "-d", "-x", "100", "-y", "30", "-c", directory.toString(),
                "env", "-u", "CI", "-u", "NO_COLOR", "LC_ALL=C.UTF-8", "PS1=$ ", "PATH=" + Shell.launcher().getParent() + ":" + System.getenv("PATH"),
                "bash", "--norc", "--noprofile");
        awaitScreen(screen -> screen.contains("$"));
    }

    @AfterEach
    void close() throws Exception {
        tmux("kill-server");
    }

    @Test
    void progress_is_shown_and_removed_even_if_input_and_output_are_pipes() throws Exception {
        type("seq 4 | braid run -j 2 -- sh -c 'while [ ! -e $1 ]; do sleep 0.05; done; echo out $1' _ {} | cat > out");

        awaitScreen(screen -> screen.contains("░░░░░░░░░░░░░░░░░░░░ 0/4 done, 2 running"));
        touch("1", "2");
        awaitScreen(screen -> screen.contains("██████████░░░░░░░░░░ 2/4 done, 2 running"));
        touch("3", "4");
        String screen = awaitScreen(seen -> seen.contains("braid run: 4 done in") && seen.endsWith("s\n$"));

        assertThat(screen).doesNotContain("running");
        assertThat(directory.resolve("out")).hasContent("out 1\nout 2\nout 3\nout 4\n");
    }

    @Test
    void the_progress_bar_does_not_garble_job_output() throws Exception {
        type("clear; seq 3 | braid run -j 1 -- sh -c 'while [ ! -e $1 ]; do sleep 0.05; done; echo result $1' _ {}");
        for (String line : List.of("1", "2", "3")) {
            awaitScreen(screen -> screen.contains("running"));
            touch(line);
            awaitScreen(screen -> screen.contains("result " + line));
        }
        assertThat(awaitScreen(screen -> screen.contains("braid run: 3 done")))
                .startsWith("result 1\nresult 2\nresult 3\nbraid run: 3 done in ");
    }

    @Test
    void a_failure_is_explained_on_the_screen() throws Exception {
        type("clear; seq 9 | braid run -j 1 -- sh -c 'echo checking $1; [ $1 != 3 ] || { echo cannot open the door >&2; exit 3; }' _ {}");

        String screen = awaitScreen(seen -> seen.contains("not started") && seen.endsWith("\n$"));

        assertThat(screen)
                .startsWith("checking 1\nchecking 2\nchecking 3\ncannot open the door\nbraid run: line 3 (\"3\"): exit status 3 after ");
        assertThat(screen.replace("\n", ""))
                .contains("braid run: stopped at the first failure, line 3 (\"3\"): 2 done, 1 failed, 6 not started (");
    }

    @Test
    void ctrl_c_terminates_the_jobs_and_prints_a_summary() throws Exception {
        type("clear; seq 50 | braid run -j 4 -- sh -c 'touch ready$1; sleep " + forever + "' _ {}");
        awaitFile("ready4");
        awaitScreen(screen -> screen.contains("4 running"));

        tmux("send-keys", "C-c");

        awaitScreen(seen -> seen.contains("not started") && seen.endsWith("\n$"));
        type("echo status $?");
        String screen = awaitScreen(seen -> seen.contains("status 130"));
        assertThat(screen)
                .contains("braid run: stopping: waiting for 4 jobs to exit; press Ctrl-C again to force quit\n")
                .containsPattern("braid run: interrupted: 0 done, 4 cancelled, 46 not started \\(.*\\)\n");
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void a_second_ctrl_c_kills_the_jobs_immediately() throws Exception {
        type("clear; seq 50 | braid run -j 4 --grace 1h -- sh -c 'trap : TERM; touch ready$1; while :; do sleep " + forever + "; done' _ {}");
        awaitFile("ready4");
        awaitScreen(screen -> screen.contains("4 running"));

        tmux("send-keys", "C-c");
        awaitScreen(screen -> screen.contains("stopping"));
        // This needs a real sleep, because the command uses the system clock to ignore a second signal within 200 ms.
        Thread.sleep(300);
        tmux("send-keys", "C-c");

        awaitScreen(seen -> seen.contains("braid run: killed\n"));
        type("echo status $?");
        awaitScreen(seen -> seen.contains("status 130"));
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void ctrl_z_also_suspends_the_jobs() throws Exception {
        // The script waits with a builtin instead of starting a process. If Ctrl-Z suspended a child between vfork and exec, the shell
        // would stay blocked in vfork and never reach the stopped state.
        type("clear; braid run -j 1 -- sh -c 'mkfifo go; exec 3<>go; echo $$ > pid.tmp; mv pid.tmp pid; read go <&3; echo done' ::: a");
        awaitFile("pid");

        tmux("send-keys", "C-z");
        awaitScreen(screen -> screen.contains("Stopped"));
        awaitState("T");
        Files.writeString(directory.resolve("go"), "go\n", StandardOpenOption.WRITE);
        type("clear; fg");

        awaitScreen(screen -> screen.contains("done\n") && screen.contains("braid run: 1 done in"));
    }

    @Test
    void a_background_run_shows_no_progress_until_it_is_in_the_foreground() throws Exception {
        log();
        String job = "-- sh -c 'touch ready$1; while [ ! -e go$1 ]; do sleep 0.05; done' _ {} :::";
        type("clear; braid run -j 1 " + job + " a &");
        awaitFile("readya");
        // By the time this second run draws its progress bar, the background run has had time to draw one too.
        type("clear; braid run -j 1 " + job + " b c");
        assertThat(awaitLogged("0/2 done, 1 running")).doesNotContain("0/1 done");
        touch("gob", "goc");
        awaitScreen(screen -> screen.contains("braid run: 2 done in") && screen.endsWith("\n$"));

        type("clear; fg");
        awaitScreen(screen -> screen.contains("0/1 done, 1 running"));
        touch("goa");
        awaitScreen(screen -> screen.contains("braid run: 1 done in"));
    }

    @Test
    void nothing_is_drawn_while_a_pager_uses_the_screen() throws Exception {
        assumeInstalled("less");
        log();
        type("clear; braid run -j 90 sh -c 'echo $1; sleep 1' _ ::: $(seq 90) | LESS= less");
        awaitScreen(screen -> screen.contains("\n29\n") && screen.endsWith(":"));
        assertThat(directory.resolve("log")).content().doesNotContain("running");
        tmux("send-keys", "q");
        awaitScreen(screen -> screen.endsWith("$"));
    }

    @Test
    void a_hint_is_shown_when_input_is_read_from_the_terminal() throws Exception {
        type("clear; braid run -j 1 echo got");

        awaitScreen(screen -> screen.contains("braid run: reading input from the terminal; press Ctrl-D to finish"));
        type("hello");
        awaitScreen(screen -> screen.contains("got hello"));
        tmux("send-keys", "C-d");
        awaitScreen(screen -> screen.contains("braid run: 1 done in"));
    }

    private static void assumeInstalled(String program) throws Exception {
        boolean isThere = new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0;
        assumeThat(isThere).as(program + " must be installed").isTrue();
    }

    /** Copies all further output of the terminal to the file {@code log}. */
    private void log() throws Exception {
        tmux("pipe-pane", "cat > " + directory.resolve("log"));
        awaitFile("log");
    }

    /** Waits until the terminal log contains {@code text}, and returns the log. */
    private String awaitLogged(String text) throws Exception {
        String logged = "";
        for (int i = 0; i < 15_000; i++) {
            // Read as Latin-1, because the log may end in the middle of a UTF-8 sequence.
            logged = Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
            if (logged.contains(text)) {
                return logged;
            }
            Thread.sleep(20);
        }
        throw new AssertionError("the terminal has printed:\n" + logged);
    }

    /** Waits until the process identified by the file {@code pid} reaches {@code state}, a {@code ps} state code. */
    private void awaitState(String state) throws Exception {
        Path stat = Path.of("/proc", Files.readString(directory.resolve("pid")).strip(), "stat");
        for (int i = 0; i < 15_000 && !Files.readString(stat).contains(") " + state + " "); i++) {
            Thread.sleep(20);
        }
        assertThat(stat).content().contains(") " + state + " ");
    }

    private void type(String line) throws Exception {
        tmux("send-keys", "-l", line);
        tmux("send-keys", "Enter");
    }

    private void touch(String... names) throws IOException {
        for (String name : names) {
            Files.createFile(directory.resolve(name));
        }
    }

    private void awaitFile(String name) throws InterruptedException {
        for (int i = 0; i < 15_000 && !Files.exists(directory.resolve(name)); i++) {
            Thread.sleep(20);
        }
        assertThat(directory.resolve(name)).exists();
    }

    /** Returns the text on the screen as soon as it satisfies the condition. */
    private String awaitScreen(Predicate<String> isWanted) throws Exception {
        String screen = "";
        for (int i = 0; i < 15_000; i++) {
            screen = tmux("capture-pane", "-p").stripTrailing();
            if (isWanted.test(screen)) {
                return screen;
            }
            Thread.sleep(20);
        }
        throw new AssertionError("the terminal shows:\n" + screen);
    }

    private String tmux(String... args) throws Exception {
        List<String> command = new ArrayList<>(List.of("tmux", "-L", server));
        command.addAll(List.of(args));
        Process tmux = new ProcessBuilder(command).redirectErrorStream(true).start();
        String out = new String(tmux.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        tmux.waitFor();
        return out;
    }
}
