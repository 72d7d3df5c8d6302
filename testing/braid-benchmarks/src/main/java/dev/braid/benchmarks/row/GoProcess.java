package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the Go program, which measures itself on requests from its standard input. Its source is in {@code src/main/go}. */
public final class GoProcess {

    /** The candidate's name in all tables. */
    public static final String NAME = "Go, by hand";

    /** The system property with the path of the program. Without it, Go takes no part. */
    public static final String PROGRAM = "braid.benchmarks.go";

    private static @Nullable GoProcess instance; // the one process, started at the first request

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

    /** As the other {@code candidate}, for a body that is known only at the time of the measurement. */
    static Stream<Candidate> candidate(Callable<String> body, int tasks, int limit, int calls, UnitConversion toUnit) {
        String program = System.getProperty(PROGRAM);
        if (program == null) {
            return Stream.empty();
        }
        return Stream.of(new Candidate(
                NAME,
                () -> toUnit.apply(instance(program).ask("%s %d %d %d%n".formatted(body.call(), tasks, limit, calls)))));
    }

    /** Converts the program's answer to the row's unit. */
    @FunctionalInterface
    interface UnitConversion {
        double apply(double nanos);
    }

    /** Returns all candidates of a row: those in this process, then the Go program's. */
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

    /** Ends the program, if it runs. */
    public static void stop() throws IOException, InterruptedException {
        if (instance != null) {
            instance.requests.close(); // the program ends with its input
            instance.process.waitFor();
            instance = null;
        }
    }
}
