package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.Signals;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.MachineStatus;
import dev.braid.cli.os.ReaderGoneException;
import dev.braid.cli.replay.ReportCommand;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import dev.braid.support.ManualHost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs {@code braid run} in this JVM, with real child processes and a fake console. */
final class Command {

    /** The result of a command. */
    record Result(int status, String out, String err) {}

    /** An output stream that simulates a broken pipe. */
    static final OutputStream CLOSED_OUTPUT = new OutputStream() {
        @Override
        public void write(int b) throws IOException {
            throw new ReaderGoneException();
        }
    };

    /** The directory for temporary files. It is empty when no run is in progress. */
    static final Path SCRATCH = scratch();

    private final Map<String, String> environment =
            new HashMap<>(Map.of("TMPDIR", SCRATCH.toString(), "XDG_CONFIG_HOME", SCRATCH.toString()));
    private final CompletableFuture<IntConsumer> listener = new CompletableFuture<>();
    private final CompletableFuture<Integer> death = new CompletableFuture<>();
    private final AtomicLong nanos = new AtomicLong(System.nanoTime());
    private CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
    private @Nullable Consumer<ManualHost> timekeeper;
    private InputStream in = InputStream.nullInputStream();
    private final Map<String, Path> marks = new HashMap<>();
    private OutputStream out = new PrintedOutput();
    private ByteArrayOutputStream err = new PrintedOutput();
    private Console.Terminals terminals = new Console.Terminals(false, false, false);
    private MachineStatus machine = MachineStatus.ofLinux();

    private static Path scratch() {
        try {
            Path directory = Files.createTempDirectory("braid-test-");
            directory.toFile().deleteOnExit();
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Command reading(String lines) {
        return new Command().in(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));
    }

    static Command reading(byte[] lines) {
        return new Command().in(new ByteArrayInputStream(lines));
    }

    static InputStream lines(String lines) {
        return new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a stream whose lines become available when {@code file} exists. */
    static InputStream linesAfter(Path file, String lines) {
        return new FilterInputStream(lines(lines)) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                while (Files.notExists(file)) {
                    LockSupport.parkNanos(1_000_000);
                }
                return super.read(bytes, from, length);
            }
        };
    }

    Command in(InputStream stream) {
        in = stream;
        return this;
    }

    Command out(OutputStream stream) {
        out = stream;
        return this;
    }

    /** Creates {@code file} once the command prints the given text on either stream, so that a job can wait for that output. */
    Command createWhenPrinted(Path file, String printed) {
        marks.put(printed, file);
        return this;
    }

    /** Collects output, and creates the files requested by {@code createWhenPrinted}. */
    private final class PrintedOutput extends ByteArrayOutputStream {

        @Override
        public synchronized void write(byte[] bytes, int from, int length) {
            super.write(bytes, from, length);
            marks.forEach((printed, file) -> {
                if (Files.notExists(file) && toString(StandardCharsets.UTF_8).contains(printed)) {
                    create(file);
                }
            });
        }
    }

    static void create(Path file) {
        try {
            Files.createFile(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Command with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    Command on(MachineStatus status) {
        machine = status;
        return this;
    }

    /** Makes standard error a color terminal. */
    Command atTerminal() {
        terminals = new Console.Terminals(false, false, true);
        return with("TERM", "xterm");
    }

    /** Calls {@code sender} on another thread once the run has installed its signal handler, so that it can simulate signals. */
    Command signaled(Consumer<IntConsumer> sender) {
        sent = listener.thenAcceptAsync(sender);
        return this;
    }

    /**
     * Uses a manual clock for timeouts, backoff and rate limits. {@code script} runs on its own thread and advances the clock. Grace
     * periods still use real time.
     */
    Command withClock(Consumer<ManualHost> script) {
        timekeeper = script;
        return this;
    }

    /** Uses a manual clock, and advances it by {@code time} once {@code file} has the given number of lines. */
    Command advancingWhen(int lines, Path file, Duration time) {
        return withClock(clock -> {
            awaitLines(lines, file);
            clock.advance(time);
        });
    }

    /** Waits until {@code file} exists and has at least {@code count} lines. */
    static void awaitLines(int count, Path file) {
        try {
            for (int polls = 0; Files.notExists(file) || Files.readAllLines(file).size() < count; polls++) {
                assertThat(polls).as("polls while waiting for %s lines in %s", count, file).isLessThan(30_000);
                LockSupport.parkNanos(10_000_000);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Advances the manual clock that is used to detect duplicate signals. */
    void advance(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    /** Returns a future for the signal that the real command would have used to kill itself. */
    CompletableFuture<Integer> death() {
        return death;
    }

    /** Collects standard error in {@code stream}, so that the test can read it during the run. */
    Command err(ByteArrayOutputStream stream) {
        err = stream;
        return this;
    }

    Result run(String... args) throws UsageException {
        return run(console -> RunCommand.run(Stream.of(args).map(Bytes::of).toList(), console));
    }

    /** Splits {@code commandLine} into arguments using shell quoting rules, and runs {@code braid run} with them. */
    Result runLine(String commandLine) throws UsageException {
        return run(console -> RunCommand.run(ShellQuoter.unquote(Bytes.of(commandLine)), console));
    }

    /** Runs {@code braid report}. */
    Result report(List<Bytes> args) throws UsageException {
        return run(console -> ReportCommand.run(args, console));
    }

    interface ConsoleCommand {

        int run(Console console) throws UsageException;
    }

    Result run(ConsoleCommand command) throws UsageException {
        var signals = new Signals() {
            @Override
            public void onSignal(IntConsumer action) {
                listener.complete(action);
            }

            @Override
            public void onSuspend(Runnable before, Runnable after) {}

            @Override
            public long nanoTime() {
                return nanos.get();
            }

            @Override
            public void die(int signal) {
                death.complete(signal);
            }
        };
        var console = new Console(in, out, err, terminals, OptionalInt.empty(), () -> 100,
                variable -> Bytes.of(environment.getOrDefault(variable, "")), signals, machine);
        int status = timekeeper == null ? command.run(console) : runOnClock(command, console, timekeeper);
        sent.join();
        String printed = out instanceof PrintedOutput bytes ? bytes.toString(StandardCharsets.UTF_8) : "";
        return new Result(status, printed, err.toString(StandardCharsets.UTF_8));
    }

    private static int runOnClock(ConsoleCommand command, Console console, Consumer<ManualHost> script) throws UsageException {
        var clock = new ManualHost();
        CompletableFuture<Void> advanced = CompletableFuture.runAsync(() -> script.accept(clock), Thread::startVirtualThread);
        try {
            int status = clock.call(() -> command.run(console));
            advanced.join();
            return status;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
