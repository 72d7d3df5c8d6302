package dev.braid.cli;

import dev.braid.cli.cluster.ClusterTraining;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.SystemSignals;
import dev.braid.cli.os.CallerEnvironment;
import dev.braid.cli.os.CommandLine;
import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.Folder;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Exercises typical runs, so that the JVM records which classes they load. The launcher builds its startup cache from that recording
 * ({@code -XX:AOTCacheOutput}, JEP 483 and 514), and discards this program's output.
 *
 * <p><b>The startup cache.</b> Loading and linking classes takes most of the JVM's startup time. A cache avoids that without the second
 * toolchain that a native image would need. It is valid only for one JDK build and exactly these jars in one location, so the launcher
 * creates it after a build and whenever it finds a JDK without one. If that fails, the command runs without a cache. The cache holds no
 * method profiles, and a run compiles late and only with C1. That speeds up short runs, and long runs mostly wait for their processes.
 *
 * <p><b>What cannot be cached.</b> Class files older than Java 6 are excluded, which rules out some libraries. Pattern switches and the
 * generated {@code equals} and {@code hashCode} of records are still linked at runtime, so avoid them on the path to the first process.
 *
 * <p><b>The cluster cache.</b> Runs with {@code --cluster} use a second cache, because the JVM loads every cached class at startup. A local
 * run of one job takes about 1.4 times the CPU time with the cluster cache, and a cluster run about 2.6 times without it. Hazelcast's jars
 * go on the class path, because the JVM does not link classes from other loaders in advance. The packages ship this cache, and a checkout
 * creates it on the first cluster run. Its training starts no member, because any local user could run code through the member's port.
 *
 * <p>The cache must be chosen before the JVM starts, so the launcher looks for {@code --cluster HOST:PORT} in the arguments. It inspects no
 * other option of a run, and a wrong choice only costs time.
 */
public final class Training {

    private static final List<String> RUNS = List.of(
            "run -j 2 sh -c exit_0;_echo_$1 _ {}",
            "run -I {} sh -c echo_{}",
            "run -j 2 --keep-going --progress plain --tag false",
            "run --jsonl --unordered --task-timeout 1m echo {} {#} {%}",
            "run --line-buffer --timeout 1m echo",
            "run --retries 2 echo",
            "run --dry-run echo",
            "run -t x={};echo_\"$x\"_$(({#}))|cat",
            "run -t echo_a",
            "run echo ::: a b",
            "run -a /dev/null echo", // a device is guarded like a pipe
            "run --link echo ::: a b ::: c",
            "run -X echo {} x{}",
            "run -n 1 -I % echo %",
            "run -n 2 --split-words echo",
            "run --csv echo",
            "run --colsep , echo {1}",
            "run --pipe cat",
            "run --help",
            "run --no-such-option",
            "--version");

    /** Enough jobs that some finish out of order and their results have to be buffered. */
    private static final int JOB_COUNT = 200;

    private Training() {}

    /** Performs the training runs. The argument {@code cluster} adds a run on a simulated cluster. */
    public static void main(String[] args) throws SpawnException, InterruptedException, IOException {
        CallerEnvironment.restore(); // only loads the class: the child JVM that writes the cache needs the launcher's environment
        Main.run(Stream.of("run", "-j", "8", "true").map(Bytes::of).toList(), console("x\n".repeat(JOB_COUNT), false));
        for (String run : RUNS) {
            List<Bytes> words = Stream.of(run.split(" ")).map(word -> Bytes.of(word.replace('_', ' '))).toList();
            // Pass an ArrayList, because the real arguments are backed by that class.
            Main.run(new ArrayList<>(words), console("a\nb c\n", true));
        }
        Main.run(Stream.of("run", "-j1", "-X", "printf", "%999s").map(Bytes::of).toList(), console("x\n".repeat(JOB_COUNT), false));
        runWithFiles();
        CommandLine.arguments(args);
        if (args.length > 0 && args[0].equals("cluster")) {
            // Loads the classes that read a secret. A dry run never connects.
            Main.run(Stream.of("run", "--dry-run", "--cluster=a:1", "--secret-file=/dev/null").map(Bytes::of).toList(), console("", false));
            // The job's output fits in memory, so nothing is written to this directory.
            ClusterTraining.run(Bytes.of("/tmp"));
        }
    }

    private static void runWithFiles() {
        Bytes directory;
        try {
            directory = Folder.createTemporary(Bytes.of("/tmp"), "braid-");
        } catch (IOException e) {
            return; // harmless: runs with --joblog or --results just start more slowly
        }
        String log = directory.text() + "/log";
        for (String lines : List.of("a\n", "a\nb\n")) {
            Main.run(Stream.of("run", "--joblog", log, "--resume", "true").map(Bytes::of).toList(), console(lines, false));
        }
        String results = directory.text() + "/results";
        for (int i = 0; i < 2; i++) { // the second run moves the first one's output aside
            Main.run(Stream.of("run", "--joblog", log, "--results", results, "true").map(Bytes::of).toList(), console("a\n", false));
        }
        deleteTree(directory);
    }

    private static void deleteTree(Bytes path) {
        Folder.files(path).forEach(name -> deleteTree(new Bytes(path.latin1() + "/" + name)));
        FdFile.delete(path);
        Folder.delete(path);
    }

    private static Console console(String lines, boolean isTerminal) {
        Console real = Main.console(new SystemSignals());
        return new Console(
                new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)),
                real.out(),
                real.err(),
                new Console.Terminals(false, real.terminals().out(), isTerminal),
                real.outDescriptor(),
                real.columns(),
                variable -> Bytes.of(Map.of("TERM", "xterm", "LANG", "C.UTF-8").getOrDefault(variable, "")),
                real.signals(),
                real.machine());
    }
}
