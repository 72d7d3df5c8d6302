package dev.braid.cli.run;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Line;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.RunOptions.Records;
import dev.braid.cli.plan.RunOptions.Resumption;
import dev.braid.cli.report.EarlierRun;
import dev.braid.cli.report.JobLog;
import dev.braid.cli.report.Report;
import dev.braid.cli.report.StoringReport;
import dev.braid.cli.report.WaitingOutputs;
import dev.braid.cli.task.JobCommand;
import dev.braid.cli.task.LineOutcome;
import dev.braid.cli.task.TaskResult;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Optional;

/** The files that record a run, and those that an earlier run of the same lines has left. Safe for use by many threads. */
final class RecordFiles implements AutoCloseable {

    private final Records records;
    private final JobCommand command;
    private final Screen screen;
    private final EarlierRun earlier;

    /** Empty if there is no job log. */
    private final Optional<WaitingOutputs> waiting;

    /** Opened before any line runs. */
    private JobLog log;

    /**
     * Reads the job log of the earlier run if this one resumes it.
     *
     * @param command creates the commands of this run
     */
    RecordFiles(Records records, JobCommand command, Screen screen) throws UsageException {
        this.records = records;
        this.command = command;
        this.screen = screen;
        this.log = JobLog.none(screen);
        this.earlier = earlierRun(records);
        this.waiting = records.log().map(name -> new WaitingOutputs(name, screen));
    }

    private static EarlierRun earlierRun(Records records) throws UsageException {
        if (records.log().isEmpty() || records.resumption() == Resumption.NONE) {
            return EarlierRun.none();
        }
        try {
            return EarlierRun.read(records.log().get(), records.resumption() == Resumption.SUCCEEDED);
        } catch (IOException e) {
            throw new UsageException("--joblog " + records.log().get() + ": cannot be read: " + e.getMessage());
        }
    }

    /** Returns whether an earlier run has done a line, and warns if that was another line. Must be called by one thread at a time. */
    boolean isDone(Line line) {
        if (!earlier.isDone(line.number())) {
            return false;
        }
        earlier.compare(line, command.formFor(line, 1), message -> screen.printError("braid run: " + message));
        return true;
    }

    /** Returns the result of a line that an earlier run has done and not printed; empty if the line must run. */
    Optional<TaskResult> unprintedResult(Line line) {
        if (!earlier.isDone(line.number())) {
            return Optional.empty();
        }
        LineOutcome outcome = earlier.hasFailed(line.number()) ? LineOutcome.FAILED : LineOutcome.OK;
        return waiting.flatMap(outputs -> outputs.leftBy(line.number()))
                .map(output -> TaskResult.ofEarlierRun(line, command.formFor(line, 1), outcome, output));
    }

    /** Opens the job log. Empties the file, and deletes outputs that wait beside it, unless this run resumes an earlier one. */
    void openJobLog() throws UsageException {
        if (records.log().isEmpty()) {
            return;
        }
        boolean isResumed = records.resumption() != Resumption.NONE;
        try {
            log = JobLog.open(records.log().get(), isResumed, screen);
        } catch (IOException e) {
            throw new UsageException("--joblog " + records.log().get() + ": cannot be written: " + e.getMessage());
        }
        waiting.ifPresent(outputs -> outputs.retain(earlier::isDone)); // nothing is done if this run resumes none
    }

    /**
     * Logs a line that has ended and whose output has to wait, which it does in files from now on. Returns the result with that output. If
     * there is no log, or no room for the output, the result is the same and not logged yet.
     */
    TaskResult logWaiting(TaskResult result) {
        Optional<TaskResult> stored = log.isFile() ? waiting.flatMap(outputs -> outputs.store(result)) : Optional.empty();
        stored.ifPresent(log::append);
        return stored.orElse(result);
    }

    /** Logs a line whose output was printed, unless it is logged already. */
    void logPrinted(TaskResult result) {
        if (!result.output().isStored()) {
            log.append(result);
        }
    }

    /** Returns whether all entries of the job log could be written. */
    boolean isLogComplete() {
        return log.isComplete();
    }

    /** Returns a report that also stores outputs in files, if {@code --results} was given. */
    Report withResultFiles(Report report) throws UsageException {
        Optional<Bytes> folder = records.results();
        try {
            return folder.isEmpty() ? report : new StoringReport(folder.get(), report);
        } catch (IOException e) {
            throw new UsageException("--results: the folder cannot be created: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        log.close();
        waiting.ifPresent(WaitingOutputs::close);
    }
}
