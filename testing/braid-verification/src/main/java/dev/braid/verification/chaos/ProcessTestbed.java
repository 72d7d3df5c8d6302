package dev.braid.verification.chaos;

import dev.braid.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Runs histories on real {@link NodeProcess} JVMs, each in its own network namespace. */
final class ProcessTestbed extends Testbed {

    private final Path logs;
    private final Network network = new Network();
    private final Map<String, Process> processes = new HashMap<>();

    /** Creates a testbed that writes each node's standard error to a file in the directory {@code logs}. */
    ProcessTestbed(Path logs) throws InterruptedException {
        this.logs = logs;
    }

    @Override
    void start(String node, int start) {
        List<String> command = new ArrayList<>(Network.at(node));
        command.addAll(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx" + NodeProcess.HEAP_MEGABYTES + "m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+DisplayVMOutputToStderr",
                "--sun-misc-unsafe-memory-access=allow",
                "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
                "-cp", System.getProperty("java.class.path"),
                NodeProcess.class.getName(), node, String.valueOf(start)));
        try {
            var log = ProcessBuilder.Redirect.appendTo(logs.resolve(node + ".log").toFile());
            Process process = new ProcessBuilder(command).redirectError(log).start();
            processes.put(node, process);
            Thread.ofPlatform().daemon().start(() -> read(node, process));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(String node, Process process) {
        try (Stream<String> lines = process.inputReader(StandardCharsets.UTF_8).lines()) {
            lines.map(Entry::ofLine).forEach(this::record);
        } catch (UncheckedIOException e) {
            // The process has exited.
        }
        process.onExit().join();
        record(Entry.now(Entry.Type.DOWN, node, "", ""));
    }

    @Override
    void play(String node, long seed, long until, long poisonAt) {
        sendCommand(node, "play " + seed + " " + until + " " + poisonAt);
    }

    private void sendCommand(String node, String line) {
        try {
            process(node).getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process(node).getOutputStream().flush();
        } catch (IOException e) {
            // The node has died and will be restarted.
        }
    }

    private Process process(String node) {
        return Objects.requireNonNull(processes.get(node));
    }

    @Override
    void inject(Fault fault) throws InterruptedException {
        long until = System.nanoTime() + (fault.until() - fault.from()) * 1_000_000;
        switch (fault.kind()) {
            case KILL -> signal(fault.node(), "KILL");
            case RESTART -> signal(fault.node(), "TERM");
            case PAUSE -> signal(fault.node(), "STOP");
            case FULL_HEAP -> sendCommand(fault.node(), "fill-heap " + until);
            case FULL_DISK -> sendCommand(fault.node(), "fill-disk " + until);
            default -> {}
        }
    }

    @Override
    void resume(String node) throws InterruptedException {
        signal(node, "CONT");
    }

    private void signal(String node, String signal) throws InterruptedException {
        try {
            // Ignore the exit status, because kill fails if the node is already dead.
            new ProcessBuilder("sh", "-c", "kill -s $0 $1", signal, String.valueOf(process(node).pid())).start().waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void setNetwork(Set<Fault.Route> broken, Set<String> slow) throws InterruptedException {
        network.set(broken, slow);
    }

    @Override
    Duration slack() {
        return Duration.ofSeconds(5);
    }

    /** Tells each node to write a thread dump to the log directory. */
    void dumpThreads() throws InterruptedException {
        Node.ALL.forEach(node -> sendCommand(node, "dump " + logs.resolve(node + ".threads")));
        Context.sleep(slack());
    }
}
