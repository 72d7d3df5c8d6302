package dev.braid.benchmarks;

import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.RowRunner;
import dev.braid.benchmarks.measure.Sample;
import dev.braid.benchmarks.row.GoProcess;
import dev.braid.benchmarks.row.Sections;
import dev.braid.benchmarks.row.Size;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Measures one row in a process of its own, so that the JIT compiler's work for one row does not affect another. The process writes each
 * sample as a line to its standard output.
 */
final class RowProcess {

    /** JVM flags. They redirect the JVM's log to standard error, because standard output carries the samples. */
    private static final List<String> JVM_OPTIONS =
            List.of("-XX:+AlwaysPreTouch", "-Xlog:disable", "-Xlog:all=warning:stderr", "--enable-preview");

    /** The name of the system property that holds this module's directory. */
    static final String HOME = "braid.benchmarks.home";

    private RowProcess() {}

    /** Measures {@code row} in a new process and passes each sample to {@code to}. Round numbers start at {@code first}. */
    static void run(Row row, Size size, Plan plan, int first, Optional<Path> go, Consumer<Sample> to)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Allocate and pre-touch the whole heap at startup. Otherwise, the first candidate would pay for growing the heap.
        String heap = size == Size.FULL ? "4g" : "1g";
        command.addAll(List.of("-Xms" + heap, "-Xmx" + heap));
        command.addAll(JVM_OPTIONS);
        command.add("--add-opens=java.base/java.lang=ALL-UNNAMED"); // needed by rows that run in virtual time
        command.add("-D" + HOME + "=" + System.getProperty(HOME, "testing/braid-benchmarks"));
        go.ifPresent(program -> command.add("-D" + GoProcess.PROGRAM + "=" + program));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), RowProcess.class.getName()));
        command.addAll(List.of(
                size.name(), row.id(), "" + plan.warmUps(), "" + first, "" + plan.rounds()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader samples = process.inputReader()) {
            for (String line = samples.readLine(); line != null; line = samples.readLine()) {
                to.accept(Sample.ofLine(line));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("row " + row.id() + " could not be measured: " + e.getMessage(), e);
        } finally {
            process.destroy(); // the process has already exited, unless reading its output failed
        }
        int status = process.waitFor();
        if (status != 0) {
            throw new IOException("row " + row.id() + " could not be measured: its process ended with status " + status);
        }
    }

    /** The entry point of the child process. The arguments are the size, row ID, warmup rounds, first round number and measured rounds. */
    public static void main(String[] args) throws Exception {
        Locale.setDefault(Locale.ROOT); // candidate names contain formatted numbers, and must match the names in SideBySide
        PrintStream out = System.out;
        System.setOut(System.err); // some peers print to standard output, which is reserved for samples
        Row row = Sections.row(Size.valueOf(args[0]), args[1]);
        RowRunner.run(
                row,
                Integer.parseInt(args[2]),
                Integer.parseInt(args[3]),
                Integer.parseInt(args[4]),
                sample -> out.println(sample.toLine()));
        GoProcess.stop();
        out.flush();
        System.exit(0); // some peers leave threads running
    }
}
