package dev.braid.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests starting child processes, reading their output and terminating them. */
class ChildProcessTest {

    private static final Duration GRACE = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(100);

    @TempDir
    private Path directory = Path.of("");

    private Processes processes = processes(GRACE);
    private final CompletableFuture<ChildProcess> stopping = new CompletableFuture<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @AfterEach
    void close() {
        processes.close();
    }

    private static Processes processes(Duration grace) {
        return new Processes(new ProgramFinder(Bytes.of(System.getenv("PATH"))), grace);
    }

    private void setGrace(Duration grace) {
        processes.close();
        processes = processes(grace);
    }

    @Test
    void status_and_output_are_returned() throws Exception {
        assertThat(run("echo out; echo err >&2; exit 7")).isEqualTo(new TerminationStatus(7, 0));
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("out\n");
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("err\n");
    }

    @Test
    void a_signal_is_distinguished_from_an_exit_status() throws Exception {
        assertThat(run("kill -KILL $$")).isEqualTo(new TerminationStatus(0, 9));
    }

    @Test
    void setting_and_removing_variables_leaves_the_rest_of_the_environment_unchanged() throws Exception {
        String own = Files.readString(Path.of("/proc/self/environ"), StandardCharsets.ISO_8859_1);
        assertThat(own).contains("PATH=").doesNotContain("BRAID_GIVEN");
        Map<String, String> variables = Map.of("BRAID_GIVEN", "a b", "PATH", "", "HOM", "", "BRAID_NOT_THERE", "");

        try (ChildProcess child = processes.start(
                new ProcessSpec(Stream.of("cat", "/proc/self/environ").map(Bytes::of).toList(), variables), GRACE, (b, n) -> out.write(b, 0, n), (b, n) -> {})) {
            child.await(_ -> {});
        }

        assertThat(out.toString(StandardCharsets.ISO_8859_1).replaceFirst("BRAID_CHILD=[^\0]+\0", ""))
                .isEqualTo(Stream.of(own.split("\0")).filter(variable -> !variable.startsWith("PATH=")).collect(Collectors.joining("\0")) + "\0BRAID_GIVEN=a b\0");
    }

    @Test
    void large_output_on_both_streams_is_complete() throws Exception {
        assertThat(run("head -c 5000000 /dev/zero & head -c 5000000 /dev/zero >&2; wait").isSuccess()).isTrue();

        assertThat(out.size()).isEqualTo(5_000_000);
        assertThat(err.size()).isEqualTo(5_000_000);
    }

    @Test
    void a_child_starts_in_its_own_session_with_empty_input_and_no_blocked_signals() throws Exception {
        run("cat; ps -o sid= -p $$ | tr -d ' '; echo $$; grep SigBlk /proc/self/status | cut -f2");

        List<String> lines = out.toString(StandardCharsets.UTF_8).lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(lines.getFirst()).isEqualTo(lines.get(1));
        assertThat(lines.getLast()).isEqualTo("0000000000000000");
    }

    @Test
    void a_child_inherits_no_descriptor_of_this_process() throws Exception {
        run("ls /proc/self/fd");
        Set<String> alone = out.toString(StandardCharsets.UTF_8).lines().collect(Collectors.toSet());
        out.reset();

        try (ChildProcess other = start("sleep 1000")) {
            run("ls /proc/self/fd");
            end(other);
        }
        assertThat(out.toString(StandardCharsets.UTF_8).lines()).containsExactlyInAnyOrderElementsOf(alone);
    }

    @Test
    void finished_children_leave_no_open_descriptors_or_zombies() throws Exception {
        run("true");
        long before = descriptors();

        for (int i = 0; i < 100; i++) {
            run("true");
        }
        assertThat(descriptors()).isLessThanOrEqualTo(before); // the count may drop as an earlier test's descriptors are closed
        assertThat(children()).isEmpty();
        assertThat(processes.runningCount()).isZero();
    }

    @Test
    void a_failed_start_leaks_no_descriptors() throws Exception {
        long before = descriptors();
        Path noInterpreter = executable("#!/no/such/interpreter\n");

        for (String program
                : List.of("/no/such/file", "no-such-command", "", directory.toString(), "/etc/passwd", noInterpreter.toString())) {
            assertThatThrownBy(() -> processes.start(List.of(Bytes.of(program)), (b, n) -> {}, (b, n) -> {})).isInstanceOf(SpawnException.class);
        }
        assertThat(descriptors()).isLessThanOrEqualTo(before); // the count may drop as an earlier test's descriptors are closed
        assertThatThrownBy(() -> processes.start(List.of(Bytes.of(noInterpreter.toString())), (b, n) -> {}, (b, n) -> {}))
                .hasMessageContaining("its interpreter does not exist");
    }

    @Test
    void an_interrupted_await_continues_until_the_child_stops_and_keeps_the_interrupt_status() throws Exception {
        try (ChildProcess child = start("sleep 1000 & wait")) {
            assertThat(processes.runningCount()).isEqualTo(1);
            assertThat(child.wasStopped()).isFalse();
            Thread.currentThread().interrupt();
            Thread.ofVirtual().start(child::stop);

            assertThat(child.await(_ -> {})).isEqualTo(new TerminationStatus(0, 15));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(child.wasStopped()).isTrue();
        }
        assertThat(processes.runningCount()).isZero();
        assertThat(children()).isEmpty();
    }

    @Test
    void stopping_a_finished_child_has_no_effect() throws Exception {
        try (ChildProcess child = start("exit 3")) {
            assertThat(child.await(_ -> {})).isEqualTo(new TerminationStatus(3, 0));
            child.stop();
            assertThat(child.wasStopped()).isFalse();
        }
    }

    @Test
    void closing_a_running_child_kills_it() throws Exception {
        Path pid = directory.resolve("pid");
        try (ChildProcess child = start("trap '' TERM; echo $$ > " + pid + ".tmp; mv " + pid + ".tmp " + pid + "; while :; do sleep 1000; done")) {
            assertThat(child.wasStopped()).isFalse();
            await(pid);
        }
        assertThat(processes.runningCount()).isZero();
        assertAllReaped();
    }

    @Test
    void stop_terminates_the_child_even_if_the_waiting_thread_is_blocked_in_a_sink() throws Exception {
        Path pid = directory.resolve("pid");
        CountDownLatch writes = new CountDownLatch(1);
        CountDownLatch reads = new CountDownLatch(1);
        Sink stuck = (bytes, length) -> {
            writes.countDown();
            awaitQuietly(reads);
        };
        Thread waiting = Thread.ofVirtual().start(() -> {
            try (ChildProcess child = processes.start(
                    Stream.of("sh", "-c", "echo $$ > " + pid + ".tmp; mv " + pid + ".tmp " + pid + "; exec yes").map(Bytes::of).toList(), stuck, (b, n) -> {})) {
                stopping.complete(child);
                child.await(_ -> {});
            } catch (IOException | SpawnException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
        writes.await();
        stopping.get().stop();

        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(process -> process.onExit().join());

        assertThat(waiting.isAlive()).isTrue();
        reads.countDown();
        waiting.join();
    }

    @Test
    void no_output_is_lost_when_one_stream_fills_up_while_the_other_is_blocked() throws Exception {
        // This sink parks as if it were waiting for a slow reader, which consumes the thread's LockSupport permit.
        Sink slow = (bytes, length) -> {
            for (long start = System.nanoTime(); System.nanoTime() - start < 200_000_000; ) {
                LockSupport.parkNanos(1_000_000);
            }
            err.write(bytes, 0, length);
        };
        try (ChildProcess child = processes.start(
                Stream.of("sh", "-c", "echo e >&2; head -c 1000000 /dev/zero").map(Bytes::of).toList(), (bytes, length) -> out.write(bytes, 0, length), slow)) {
            assertThat(child.await(_ -> {}).isSuccess()).isTrue();
        }
        assertThat(out.size()).isEqualTo(1_000_000);
    }

    @Test
    void processes_that_ignore_TERM_are_killed_after_the_grace_period() throws Exception {
        setGrace(SHORT);
        Path ready = directory.resolve("ready");
        try (ChildProcess child = start("trap '' TERM; touch " + ready + "; while :; do sleep 1000; done")) {
            await(ready);

            assertThat(end(child)).isEqualTo(new TerminationStatus(0, 9));
        }
        assertThat(children()).isEmpty();
    }

    @Test
    void output_after_TERM_is_received() throws Exception {
        Path pid = directory.resolve("pid");
        Path go = directory.resolve("go");
        String script = "trap 'echo going >&2; while [ ! -e " + go + " ]; do :; done; echo bye; exit 0' TERM;"
                // Write the PID file from the subshell, so that the signal cannot arrive before the process that runs sleep exists.
                + " { echo $$ > " + pid + ".tmp; mv " + pid + ".tmp " + pid + "; exec sleep 1000; } & wait";
        // This standard error sink runs just after standard output was read. It makes the child print and exit before the next read.
        Sink slow = (bytes, length) -> {
            Files.createFile(go);
            awaitEnd(pid);
        };
        try (ChildProcess child = processes.start(
                Stream.of("sh", "-c", script).map(Bytes::of).toList(), (bytes, length) -> out.write(bytes, 0, length), slow)) {
            await(pid);

            assertThat(end(child).isSuccess()).isTrue();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("bye\n");
    }

    @Test
    void a_suspended_child_can_be_terminated() throws Exception {
        Path ready = directory.resolve("ready");
        try (ChildProcess child = start("touch " + ready + "; kill -STOP $$")) {
            await(ready);

            assertThat(end(child).signal()).isEqualTo(15);
        }
    }

    @Test
    void a_child_that_prints_forever_can_be_stopped() throws Exception {
        CountDownLatch flowing = new CountDownLatch(1_000);
        try (ChildProcess child = processes.start(List.of(Bytes.of("yes")), (bytes, length) -> flowing.countDown(), (bytes, length) -> {})) {
            Thread.ofVirtual().start(() -> {
                awaitQuietly(flowing);
                child.stop();
            });
            assertThat(child.await(_ -> {})).isEqualTo(new TerminationStatus(0, 15));
        }
        assertThat(processes.runningCount()).isZero();
    }

    @Test
    void the_child_is_terminated_if_its_sink_throws() throws Exception {
        String script = "trap '' PIPE; echo a; sleep 1000";
        try (ChildProcess child = processes.start(Stream.of("sh", "-c", script).map(Bytes::of).toList(), (bytes, length) -> {
            throw new IOException("full");
        }, (bytes, length) -> {})) {
            assertThatThrownBy(() -> child.await(_ -> {})).isInstanceOf(IOException.class).hasMessage("full");
        }
        assertThat(processes.runningCount()).isZero();
        assertThat(children()).isEmpty();
    }

    @Test
    void background_processes_are_terminated_after_the_grace_period() throws Exception {
        setGrace(SHORT);
        try (ChildProcess child = start("sleep 1000 >/dev/null 2>&1 & exec echo done")) {
            assertThat(child.await(_ -> {}).isSuccess()).isTrue();
            assertThat(child.leftBackgroundProcesses()).isTrue();
        }
        assertThat(children()).isEmpty();
    }

    @Test
    void background_processes_that_exit_within_the_grace_period_are_not_reported() throws Exception {
        try (ChildProcess child = start("{ sleep 0.1; echo late; } & exec echo early")) {
            assertThat(child.await(_ -> {}).isSuccess()).isTrue();
            assertThat(child.leftBackgroundProcesses()).isFalse();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("early\nlate\n");
    }

    @Test
    void a_detached_process_survives_and_is_reaped_when_it_exits() throws Exception {
        Path pid = directory.resolve("pid");
        try (ChildProcess child = start("setsid sh -c 'echo $$ > " + pid + ".tmp; mv " + pid + ".tmp " + pid + "; exec sleep 1000' >/dev/null 2>&1 & while [ ! -e "
                + pid + " ]; do sleep 0.01; done")) {
            assertThat(child.await(_ -> {}).isSuccess()).isTrue();
            assertThat(child.leftBackgroundProcesses()).isFalse();
        }
        ProcessHandle left = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
        assertThat(left.isAlive()).isTrue();
        left.destroyForcibly();
        assertAllReaped();
    }

    @Test
    void await_does_not_wait_for_a_detached_process_that_keeps_the_output_open() throws Exception {
        Path pid = directory.resolve("pid");
        setGrace(Duration.ofHours(1));
        try (ChildProcess child = start("setsid sh -c 'echo $$ > " + pid + ".tmp; mv " + pid + ".tmp " + pid + "; exec sleep 1000' & while [ ! -e "
                + pid + " ]; do sleep 0.01; done; echo done")) {
            assertThat(child.await(_ -> {}).isSuccess()).isTrue();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("done\n");
        ProcessHandle left = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();
        left.destroyForcibly();
        assertAllReaped();
    }

    @Test
    void outputs_of_concurrent_children_do_not_mix() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = threads.invokeAll(IntStream.range(0, 300).mapToObj(i -> (java.util.concurrent.Callable<String>) () -> {
                var printed = new ByteArrayOutputStream();
                try (ChildProcess child = processes.start(
                        Stream.of("sh", "-c", "echo $1; echo $1", "_", String.valueOf(i)).map(Bytes::of).toList(),
                        (bytes, length) -> printed.write(bytes, 0, length), (bytes, length) -> {})) {
                    child.await(_ -> {});
                }
                return printed.toString(StandardCharsets.UTF_8);
            }).toList());
            for (int i = 0; i < 300; i++) {
                assertThat(results.get(i).get()).isEqualTo(i + "\n" + i + "\n");
            }
        }
        assertThat(processes.runningCount()).isZero();
    }

    @Test
    void killAll_also_kills_background_processes() throws Exception {
        setGrace(Duration.ofHours(1));
        try (ChildProcess child = start("(trap '' TERM; exec sleep 1000) & exit 7")) {
            Thread.ofPlatform().start(() -> {
                while (children().anyMatch(process -> process.info().command().orElse("").endsWith("sh"))) {
                    Thread.onSpinWait();
                }
                processes.killAll();
            });
            assertThat(child.await(_ -> {})).isEqualTo(new TerminationStatus(7, 0));
        }
        assertThat(children()).isEmpty();
    }

    @Test
    void no_child_starts_after_killAll() throws Exception {
        try (ChildProcess child = start("trap '' TERM; sleep 1000 & sleep 1000")) {
            processes.killAll();

            assertThat(child.await(_ -> {})).isEqualTo(new TerminationStatus(0, 9));
        }
        assertThatThrownBy(() -> start("true")).isInstanceOf(IllegalStateException.class);
    }

    /** Runs short-lived children until no orphans remain, because orphans are reaped only occasionally, when a child exits. */
    private void assertAllReaped() throws Exception {
        for (int i = 0; i < 10_000 && children().findAny().isPresent(); i++) {
            run("sleep 0.01");
        }
        assertThat(children()).isEmpty();
    }

    /** Returns the children of this process, excluding the watchdog. */
    private static Stream<ProcessHandle> children() {
        return ProcessHandle.current().children().filter(process -> !process.info().commandLine().orElse("").contains("watchdog-of"));
    }

    private static TerminationStatus end(ChildProcess child) throws IOException {
        child.stop();
        return child.await(_ -> {});
    }

    private TerminationStatus run(String script) throws Exception {
        try (ChildProcess child = start(script)) {
            return child.await(_ -> {});
        }
    }

    private ChildProcess start(String script) throws SpawnException, InterruptedException {
        return processes.start(
                Stream.of("sh", "-c", script).map(Bytes::of).toList(),
                (bytes, length) -> out.write(bytes, 0, length),
                (bytes, length) -> err.write(bytes, 0, length));
    }

    private Path executable(String content) throws IOException {
        Path file = Files.writeString(directory.resolve("script"), content);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void await(Path file) throws InterruptedException {
        while (!Files.exists(file)) {
            Thread.sleep(5);
        }
    }

    private static void awaitEnd(Path pid) throws IOException {
        Path stat = Path.of("/proc", Files.readString(pid).strip(), "stat");
        try {
            while (!Files.readString(stat).contains(") Z ")) {
                Thread.onSpinWait();
            }
        } catch (IOException e) {
            // The process has exited and has already been reaped.
        }
    }

    private static long descriptors() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.count();
        }
    }
}
