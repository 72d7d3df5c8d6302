package dev.braid.cli.task;

import dev.braid.cli.input.Batch;
import dev.braid.cli.os.Signal;
import dev.braid.cli.output.ExcerptSink;
import dev.braid.cli.process.Sink;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.trace.EndedProcess;
import dev.braid.cli.trace.EndedProcess.Failure;
import dev.braid.cli.trace.EndedProcess.Result;
import dev.braid.cli.trace.EndedProcess.StartedProcess;
import dev.braid.cli.trace.Trace;
import dev.braid.cli.trace.Transcript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Reports one job to the run's trace. Keeps an excerpt of the job's output if tracing is enabled. */
public final class JobTrace {

    private final Trace trace;
    private final Sink out;
    private final Sink err;
    private Optional<StartedProcess> startedProcess = Optional.empty();

    JobTrace(Trace trace, JobOutput output) {
        this.trace = trace;
        this.out = trace.isEnabled() ? new ExcerptSink(output.out()) : output.out();
        this.err = trace.isEnabled() ? new ExcerptSink(output.err()) : output.err();
    }

    Sink out() {
        return out;
    }

    Sink err() {
        return err;
    }

    Map<String, String> variables() {
        return trace.childVariables();
    }

    void onStart(Bytes file, int pid) {
        if (trace.isEnabled()) {
            startedProcess = Optional.of(new StartedProcess(file.text(), pid));
        }
    }

    /** @param command supplies a shell command that reruns the job */
    void onEnd(JobResult result, Supplier<String> command) {
        if (!(out instanceof ExcerptSink output && err instanceof ExcerptSink errors)) {
            return;
        }
        trace.processEnded(result.outcome() == JobOutcome.OK
                ? toEndedProcess(result, startedProcess, List.of(), Transcript.NONE)
                : toEndedProcess(result, startedProcess, lastLines(errors, output), new Transcript(command.get(), errors.text(), output.text())));
    }

    private static List<String> lastLines(ExcerptSink errors, ExcerptSink output) {
        List<String> lines = errors.lastLines();
        return lines.isEmpty() ? output.lastLines() : lines;
    }

    /** Converts a result to trace data. The job's output is omitted, because it is no longer available. */
    public static EndedProcess toEndedProcess(JobResult result) {
        return toEndedProcess(result, Optional.empty(), List.of(), Transcript.NONE);
    }

    private static EndedProcess toEndedProcess(
            JobResult result, Optional<StartedProcess> startedProcess, List<String> lastLines, Transcript transcript) {
        Optional<TerminationStatus> termination = result.terminationIfAny();
        return new EndedProcess(
                result.job().number(),
                result.command().stream().map(Bytes::text).toList(),
                startedProcess,
                termination.filter(e -> !e.isBySignal()).map(e -> OptionalInt.of(e.exitStatus())).orElse(OptionalInt.empty()),
                termination.filter(TerminationStatus::isBySignal).map(e -> Signal.name(e.signal())),
                result(result.outcome()),
                result.outcome().isFailure() ? Optional.of(failure(result, lastLines)) : Optional.empty(),
                transcript);
    }

    private static Result result(JobOutcome outcome) {
        return switch (outcome) {
            case OK -> Result.SUCCESS;
            case FAILED, TIMEOUT -> Result.FAILURE;
            case CANCELLED, SKIPPED -> Result.CANCELLED;
        };
    }

    private static Failure failure(JobResult result, List<String> lastLines) {
        Optional<TerminationStatus> termination = result.terminationIfAny();
        String type = termination.map(e -> e.isBySignal() ? Signal.name(e.signal()) : String.valueOf(e.exitStatus())).orElse("_OTHER");
        String message = termination.map(TerminationStatus::describe).orElse("failed");
        if (result.outcome() == JobOutcome.TIMEOUT) {
            type = "timeout";
            message = "timed out";
        } else if (termination.isEmpty() && result.problem().equals(JobRunner.BACKGROUND_TERMINATED)) {
            type = "background_terminated";
        }
        return new Failure(type, message, result.problem(), lastLines, result.job().batch().map(Batch::location));
    }
}
