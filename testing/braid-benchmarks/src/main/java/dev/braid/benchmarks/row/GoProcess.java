package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the Go benchmark program, which reads requests from standard input and reports its own timings. The program's source is in
 * {@code src/main/go}.
 */
public final class GoProcess {

    /** The name shown in result tables. */
    public static final String NAME = "Go, by hand";

    /** The name of the system property that holds the program's path. If the property is not set, Go is not measured. */
    public static final String PROGRAM = "braid.benchmarks.go";

    private static @Nullable GoProcess instance; // started lazily by the first request

    private final Process process;
    private final Writer requests;
    private final BufferedReader responses;

    private GoProcess(String program) throws IOException {
        process = new ProcessBuilder(program)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        requests = process.outputWriter();
        responses = process.inputReader();
    }

    /** Returns the Go program as a candidate, or an empty stream if the program is missing. */
    static Stream<Candidate> candidate(String body, int tasks, int limit, int calls, UnitConversion toUnit) {
        return candidate(() -> body, tasks, limit, calls, toUnit);
    }

    /** Like the other overload, but computes {@code body} when the measurement runs. */
    static Stream<Candidate> candidate(Callable<String> body, int tasks, int limit, int calls, UnitConversion toUnit) {
        String program = System.getProperty(PROGRAM);
        if (program == null) {
            return Stream.empty();
        }
        return Stream.of(new Candidate(
                NAME,
                () -> toUnit.apply(instance(program).ask("%s %d %d %d%n".formatted(body.call(), tasks, limit, calls)))));
    }

    /** Converts the nanoseconds reported by the program to the row's unit. */
    @FunctionalInterface
    interface UnitConversion {
        double apply(double nanos);
    }

    /** Returns the in-process candidates followed by the Go candidate, if any. */
    static List<Candidate> combine(Stream<Candidate> here, Stream<Candidate> go) {
        return Stream.concat(here, go).toList();
    }

    private static GoProcess instance(String program) throws IOException {
        GoProcess known = instance;
        if (known == null) {
            known = new GoProcess(program);
            instance = known;
        }
        return known;
    }

    private double ask(String request) throws IOException {
        requests.write(request);
        requests.flush();
        String response = responses.readLine();
        if (response == null) {
            throw new IOException("the Go program ended at the request " + request.strip());
        }
        return Double.parseDouble(response);
    }

    /** Stops the program if it is running. */
    public static void stop() throws IOException, InterruptedException {
        if (instance != null) {
            instance.requests.close(); // the program exits at end of input
            instance.process.waitFor();
            instance = null;
        }
    }
}
