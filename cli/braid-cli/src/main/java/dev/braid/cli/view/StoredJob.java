package dev.braid.cli.view;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.braid.Outcome;
import dev.braid.cli.output.ExcerptSink;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import dev.braid.cli.trace.Transcript;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A job parsed from {@code --jsonl} output. Times are in nanoseconds since the epoch. It is serializable for {@link DeferredJobs}.
 *
 * @param number the 1-based job number
 * @param outcome the value of the JSON field {@code outcome}
 * @param runStart the start time of the job's run, or 0 if it is unknown
 * @param queued when the job's input was read
 * @param hasStarted false if the job has no process, in which case the components below are meaningless
 * @param member the cluster member that ran the process, or empty if it did not run on a cluster
 * @param ending how the process terminated, such as {@code exit status 3}
 * @param command the job's command. Like the excerpts of its output that follow, it is empty if the job succeeded
 */
record StoredJob(
        long number, String text, String outcome, long runStart, long queued, boolean hasStarted, long start, long end, int slot,
        String member, String ending, String problem, String command, String errors, String output) implements Serializable {

    private static final String USUAL_TIME = "2026-12-21T23:52:56.603094828Z";

    /** A longer {@code argv} is dropped to bound memory. It is more than a job of several inputs gets, and too long to be displayed. */
    private static final int MAX_ARGV_BYTES = 200_000;

    boolean isSuccess() {
        return outcome.equals("ok");
    }

    boolean isCancelled() {
        return outcome.equals("cancelled");
    }

    Duration duration() {
        return Duration.ofNanos(end - start);
    }

    Outcome<?> result() {
        var transcript = new Transcript(command, errors, output);
        if (isCancelled()) {
            return ProcessFailure.cancelled(transcript, 1);
        }
        return isSuccess()
                ? new Outcome.Success<>(text, 1)
                : new Outcome.Failure<>(new ProcessFailure(outcome.equals("timeout") ? "timed out" : ending, problem, transcript), 1);
    }

    /**
     * Reads a job from a JSON object.
     *
     * @param json a parser positioned at the start of the object; it is left at the end of the object
     * @param run receives the fields that describe the job's run
     * @throws IOException if the JSON is malformed, or a numeric field contains no valid number
     * @throws IllegalArgumentException if the value is not an object, a required field is missing, or a field has the wrong structure
     * @throws java.time.DateTimeException if a timestamp is invalid
     * @throws ArithmeticException if a number or a time is too large
     */
    static StoredJob read(JsonParser json, StoredRunFields run) throws IOException {
        long number = -1;
        int slot = 0;
        String member = "";
        String text = "";
        String outcome = "";
        String problem = "";
        String ending = "failed";
        String queued = "";
        String start = "";
        String end = "";
        String commandLine = "";
        List<Bytes> argv = List.of();
        var out = new ExcerptSink((_, _) -> {});
        var err = new ExcerptSink((_, _) -> {});
        String field = "";
        if (!json.isExpectedStartObjectToken()) {
            throw new IllegalArgumentException("expected an object");
        }
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            boolean isContinued = name.equals(JsonLinesInput.CONTINUATION);
            field = isContinued ? field : name;
            if (json.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            switch (field) {
                case "seq" -> number = json.getLongValue();
                case "slot" -> slot = json.getIntValue();
                case "member" -> member = json.getText();
                case "input" -> text = isContinued ? text : json.getText();
                case "argv" -> argv = readWords(json, word -> Bytes.of(word.getText()));
                case "argv_base64" -> argv = readWords(json, word -> Bytes.of(word.getBinaryValue(), 0, word.getBinaryValue().length));
                case "command" -> commandLine = isContinued ? "# the command is too long to show" : json.getText();
                case "outcome" -> outcome = json.getText();
                case "problem" -> problem = json.getText();
                case "exit" -> ending = "exit status " + json.getIntValue();
                case "signal" -> ending = "killed by " + json.getText();
                case "queued" -> queued = json.getText();
                case "start" -> start = json.getText();
                case "end" -> end = json.getText();
                case "stdout" -> addOutput(json, outcome, out);
                case "stderr" -> addOutput(json, outcome, err);
                default -> run.read(field, json);
            }
            if (json.currentToken().isStructStart()) {
                throw new IllegalArgumentException("expected a string, but found an array or object");
            }
        }
        if (number < 0 || outcome.isEmpty() || queued.isEmpty() || start.isEmpty() != end.isEmpty()) {
            throw new IllegalArgumentException("a field is missing");
        }
        boolean hasStarted = !start.isEmpty();
        Supplier<String> command = command(commandLine, argv);
        run.setJobCommand(command);
        Transcript shown = outcome.equals("ok") ? Transcript.NONE : new Transcript(command.get(), err.text(), out.text());
        return new StoredJob(
                number, Bytes.of(text).toString(), outcome, run.start(), nanos(queued), hasStarted, hasStarted ? nanos(start) : 0,
                hasStarted ? nanos(end) : 0, slot, member, ending, problem, shown.command(), shown.errors(), shown.output());
    }

    /** Falls back to {@code argv}, because earlier versions did not write the {@code command} field. */
    private static Supplier<String> command(String commandLine, List<Bytes> argv) {
        return () -> commandLine.isEmpty() ? ShellQuoter.quote(argv) : commandLine;
    }

    /** Appends the current string to the excerpt. The output of a successful job is not needed, so it is not even decoded. */
    private static void addOutput(JsonParser json, String outcome, ExcerptSink excerpt) throws IOException {
        if (!outcome.equals("ok")) {
            byte[] bytes = json.getText().getBytes(StandardCharsets.UTF_8);
            excerpt.accept(bytes, bytes.length);
        }
    }

    private interface WordReader {

        Bytes read(JsonParser word) throws IOException;
    }

    /** Reads an array of strings, or returns an empty list if it is too long to keep. */
    private static List<Bytes> readWords(JsonParser json, WordReader reader) throws IOException {
        List<Bytes> words = new ArrayList<>();
        if (!json.isExpectedStartArrayToken()) {
            throw new IllegalArgumentException("expected an array");
        }
        long length = 0;
        while (json.nextToken() == JsonToken.VALUE_STRING) {
            if (length <= MAX_ARGV_BYTES) {
                words.add(reader.read(json));
                length += words.getLast().latin1().length() + 1;
            }
        }
        if (json.currentToken() != JsonToken.END_ARRAY) {
            throw new IllegalArgumentException("expected a string");
        }
        return length <= MAX_ARGV_BYTES ? words : List.of();
    }

    /**
     * Parses a timestamp in the format of {@link Instant#toString}. The usual form has a fast path, because {@link Instant#parse} would
     * account for half of the time spent reading a file.
     */
    static long nanos(String time) {
        if (time.length() != USUAL_TIME.length() || !time.endsWith("Z")) {
            return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.parse(time));
        }
        var second = LocalDateTime.of(digits(time, 0, 4), digits(time, 5, 7), digits(time, 8, 10), digits(time, 11, 13), digits(time, 14, 16), digits(time, 17, 19));
        return Math.addExact(Math.multiplyExact(second.toEpochSecond(ZoneOffset.UTC), 1_000_000_000), digits(time, 20, 29));
    }

    private static int digits(String time, int from, int to) {
        return Integer.parseInt(time, from, to, 10);
    }
}
