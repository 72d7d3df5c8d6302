package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.InvokeAll;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;

/** Measures the first call in a new JVM, with one {@link FirstCallProcess} per sample. */
final class FirstCall {

    private FirstCall() {}

    static Section section(Size size) {
        var turns = new Turns(0, size.of(11));
        return new Section(
                "First call in a new JVM",
                "The time to create a policy or an executor and run 10 trivial tasks, including class loading but not JVM startup. Each"
                        + " sample uses a new JVM with default flags. `invokeAll` is the same plain call in all tables.",
                List.of(
                        row("first-call", "the first call", FirstCallProcess.PLAIN, turns),
                        row("first-call-options", "the first call with a deadline, a task timeout and retries",
                                FirstCallProcess.OPTIONS, turns),
                        row("first-call-pipeline", "the first pipeline with a parallel stage", FirstCallProcess.PIPELINE, turns)));
    }

    private static Row row(String id, String title, String call, Turns turns) {
        return new Row(
                id,
                title,
                "ms",
                turns,
                () -> List.of(
                        new Candidate(Braid.NAME, () -> millis(call)),
                        new Candidate(InvokeAll.NAME, () -> millis(FirstCallProcess.INVOKE_ALL))));
    }

    private static double millis(String call) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        // Braid's JAR comes first on the class path, so the JVM opens it during startup for every candidate. The peers' JARs are omitted
        // because they would slow down class lookups.
        String classPath = location(FanOut.class) + File.pathSeparator + location(FirstCallProcess.class);
        Process process = new ProcessBuilder(
                        java, "-Xlog:disable", "-Xlog:all=warning:stderr", "-cp", classPath, FirstCallProcess.class.getName(), call)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var output = process.inputReader()) {
            String nanos = output.readLine();
            int status = process.waitFor();
            if (status != 0) {
                throw new IOException("the JVM for the first call (" + call + ") exited with status " + status);
            }
            return Long.parseLong(nanos) / 1e6;
        } finally {
            process.destroy();
        }
    }

    private static Path location(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
