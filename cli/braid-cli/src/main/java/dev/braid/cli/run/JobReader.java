package dev.braid.cli.run;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.AmbiguityCheck;
import dev.braid.cli.input.GapCheck;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.JobSource;
import dev.braid.cli.input.MappedSource;
import dev.braid.cli.input.WordSource;
import dev.braid.cli.plan.HaltPolicy.Event;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.process.PipeGuard;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.template.Template;
import dev.braid.cli.text.Bytes;
import dev.braid.view.internal.model.TaskTotal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Turns the input of a run into jobs: splits the lines, groups them, and checks that no input would be lost or misplaced. */
final class JobReader {

    private final RunOptions options;
    private final Grouping grouping;
    private final JobCommand command;
    private final RecordFiles files;
    private final JobSource inputs;

    /** Null if the input is a plain list. */
    private final @Nullable RowCheck rows;

    /** The number of inputs in the jobs that an earlier run completed. Written by the consumer thread. */
    private final AtomicLong doneInputs = new AtomicLong();

    /** The file that every job would overwrite, if checking the previous job found one. Accessed only by the consumer thread. */
    private Optional<Bytes> sharedOutput = Optional.empty();

    /** Starts reading. */
    JobReader(RunOptions options, JobCommand command, RecordFiles files, Console console, PipeGuard pipes, Consumer<String> warn) {
        this.options = options;
        this.grouping = options.sources().grouping();
        this.command = command;
        this.files = files;
        this.rows = options.sources().hasColumns() ? new RowCheck(options) : null;
        JobSource source = options.sources().open(console, pipes, rows == null ? () -> row -> row : rows::forLeadingList, warn);
        this.inputs = options.sources().blocks().isPresent() ? source : readInputs(source, warn);
    }

    private JobSource readInputs(JobSource lines, Consumer<String> warn) {
        if (grouping.splitting() != Grouping.Splitting.NONE) {
            return new WordSource(lines, grouping.splitting());
        }
        long logged = files.loggedBatches().lastInput();
        boolean hasGroups = grouping.size() > 1 && grouping.size() != Grouping.AS_MANY_AS_FIT;
        GapCheck.Scope scope = options.sources().gapScope();
        JobSource source = hasGroups ? new GapCheck(lines, grouping.size(), scope, logged, command::usesPositions) : lines;
        var ambiguity = new AmbiguityCheck(grouping.ambiguity(), logged, command::namesFile, warn);
        return new MappedSource(source, input -> {
            ambiguity.check(input);
            return rows == null ? input : rows.checkInput(input);
        }, () -> (hasGroups || options.sources().parts().size() > 1) && source.isReady());
    }

    /** Returns the jobs to run, excluding any that an earlier run completed. Must be called only once. */
    Input jobs(List<Bytes> arguments, JobCommand.Location location, IntSupplier slots) throws UsageException {
        JobSource all = grouping.formsBatches()
                ? new BatchSource(inputs, grouping, command, ArgumentLimit.of(location), slots, files.loggedBatches())
                : inputs;
        boolean hasBlocks = options.sources().blocks().isPresent();
        // If jobs would share an output file, read the second job before starting the first, so that the run fails before the file is
        // overwritten. Blocks are an exception, because the second block may not fit in memory until the first job has finished.
        var jobs = new MappedSource(
                files.verified(all, arguments), job -> job.isEmptyRow() ? keepIfUnprinted(job) : check(job),
                () -> sharedOutput.isPresent() && !hasBlocks);
        return new Input(jobs, this::isDone);
    }

    /** An earlier version may have run a job for an empty row, and saved its output. */
    private @Nullable Job keepIfUnprinted(Job emptyRow) {
        return files.unprintedResult(emptyRow).isPresent() ? emptyRow : null;
    }

    private Job check(Job job) {
        if (sharedOutput.isPresent()) {
            String remedy = grouping.size() == Grouping.AS_MANY_AS_FIT && options.pace().jobs() == 1
                    ? "the list is too long for one job, so let the program read it, as with tar -T or sort --files0-from"
                    : "use -X -j 1, and no count such as -n 10, to pass all inputs to one job";
            String directoryRemedy = command.hasFixedDirectory(job) ? "" : "remove the placeholders from --wd, and ";
            throw new InputException("every job would overwrite " + sharedOutput.get() + "; "
                    + (job.isBlock() ? "put {#} in the name to write one file per block" : directoryRemedy + remedy)
                    + (command.formFor(job, 1) instanceof Template ? ", or add -q to overwrite it anyway" : ""));
        }
        // A run that halts on success needs only one result, so its jobs may share an output file.
        sharedOutput = options.halt().event() == Event.SUCCESS ? Optional.empty() : command.sharedOutput(job);
        Job fitted = rows != null && job.batch().isPresent() ? rows.checkGroup(job) : job;
        return command.checkText(options.output().tagString(), command.check(fitted));
    }

    private boolean isDone(Job job) {
        boolean isDone = files.isDone(job);
        doneInputs.addAndGet(isDone ? job.inputCount() : 0);
        return isDone;
    }

    /** Returns the number of inputs that this run has to process, counting only those read so far. */
    TaskTotal inputTotal() {
        // Read the flag before the count, so that an outdated count is never reported as final.
        boolean isFinal = inputs.isCountFinal();
        return new TaskTotal(inputs.jobCount() - doneInputs.get(), isFinal);
    }
}
