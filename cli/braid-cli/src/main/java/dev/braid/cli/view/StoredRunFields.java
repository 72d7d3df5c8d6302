package dev.braid.cli.view;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * The fields of a JSON line that describe the job's run. The first three are the same in all lines of a run. Each of the others has a
 * value in at most one line. Earlier versions wrote at most the command.
 */
final class StoredRunFields {

    private long start;
    private String jobLog = "";
    private boolean isResumed;
    private String command = "";
    private OptionalLong jobs = OptionalLong.empty();
    private long earlierOk;
    private long[] earlierFailed = {};
    private String outcome = "";
    private String stopReason = "";
    private long stopTime;

    /** Supplies the job's own command lazily, because it is rarely needed. */
    private Supplier<String> jobCommand = () -> "";

    /** Reads the value at the parser's position, or skips it if the field is unknown. */
    void read(String field, JsonParser json) throws IOException {
        switch (field) {
            case "run_start" -> start = StoredJob.nanos(json.getText());
            case "joblog" -> jobLog = json.getText();
            case "resumed" -> isResumed = json.getBooleanValue();
            case "run_command" -> command = json.getText();
            case "run_jobs" -> jobs = OptionalLong.of(json.getLongValue());
            case "earlier_ok" -> earlierOk = json.getLongValue();
            case "earlier_failed" -> earlierFailed = readNumbers(json);
            case "run_outcome" -> outcome = json.getText();
            case "run_stop_reason" -> stopReason = json.getText();
            case "run_stop_time" -> stopTime = StoredJob.nanos(json.getText());
            default -> json.skipChildren();
        }
    }

    private static long[] readNumbers(JsonParser json) throws IOException {
        if (!json.isExpectedStartArrayToken()) {
            throw new IllegalArgumentException("expected an array");
        }
        LongStream.Builder numbers = LongStream.builder();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            numbers.add(json.getLongValue());
        }
        return numbers.build().toArray();
    }

    void setJobCommand(Supplier<String> supplier) {
        jobCommand = supplier;
    }

    /** Returns the job's command, which stands in for the run's command line if that is unknown. */
    String jobCommand() {
        return jobCommand.get();
    }

    /** Adds the fields from another line of the same run. */
    void addAll(StoredRunFields other) {
        command = command.isEmpty() ? other.command : command;
        if (other.jobs.isPresent()) {
            jobs = other.jobs;
            earlierOk = other.earlierOk;
            earlierFailed = other.earlierFailed;
        }
        if (!other.outcome.isEmpty()) {
            outcome = other.outcome;
            stopReason = other.stopReason;
            stopTime = other.stopTime;
        }
    }

    /** Returns the start time in nanoseconds since the epoch, which identifies the run, or 0 if it is unknown. */
    long start() {
        return start;
    }

    /** Returns the absolute path of the job log, or an empty string if there is none. */
    String jobLog() {
        return jobLog;
    }

    boolean isResumed() {
        return isResumed;
    }

    /** Returns the command line, or an empty string if it is unknown. */
    String command() {
        return command;
    }

    /** Returns how many jobs the run had to do. If that is unknown, so are {@link #earlierOk} and {@link #earlierFailed}. */
    OptionalLong jobs() {
        return jobs;
    }

    /** Returns how many jobs did not run because they had succeeded in an earlier run. */
    long earlierOk() {
        return earlierOk;
    }

    /** Returns the numbers of the jobs that did not run because they had failed in an earlier run. */
    LongStream earlierFailed() {
        return LongStream.of(earlierFailed);
    }

    /** Returns how and why the run was stopped, if a line says so. */
    Optional<Ending> stop() {
        return outcome.isEmpty() ? Optional.empty() : Optional.of(new Ending(outcome, stopReason));
    }

    /** Returns when the run was stopped, in nanoseconds since the epoch, or 0 if no line says so. */
    long stopTime() {
        return stopTime;
    }

    /**
     * The end of a run.
     *
     * @param outcome the outcome, as it is named in a report's data
     * @param reason an explanation for the user, or an empty string if none is needed
     */
    record Ending(String outcome, String reason) {}
}
