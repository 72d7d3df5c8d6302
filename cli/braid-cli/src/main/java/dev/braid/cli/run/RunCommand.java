package dev.braid.cli.run;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.EngineException;
import dev.braid.TaskTimeoutException;
import dev.braid.cli.cluster.RemoteProcessRunner;
import dev.braid.cli.cluster.StartPacer;
import dev.braid.cli.console.Console;
import dev.braid.cli.console.ExitStatus;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.console.Version;
import dev.braid.cli.help.Help;
import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.InputException;
import dev.braid.cli.option.Subcommand;
import dev.braid.cli.os.Environment;
import dev.braid.cli.output.OutputException;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.FileConflicts;
import dev.braid.cli.plan.Format;
import dev.braid.cli.plan.OptionParser;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.process.PipeGuard;
import dev.braid.cli.process.Processes;
import dev.braid.cli.process.ProgramFinder;
import dev.braid.cli.process.SharedSignal;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.report.JsonReport;
import dev.braid.cli.report.LineReport;
import dev.braid.cli.report.OrderedLineReport;
import dev.braid.cli.report.Report;
import dev.braid.cli.report.RunFields;
import dev.braid.cli.report.Summary;
import dev.braid.cli.report.Tags;
import dev.braid.cli.report.Tally;
import dev.braid.cli.report.TextReport;
import dev.braid.cli.task.JobRunner;
import dev.braid.cli.task.LocalProcessRunner;
import dev.braid.cli.task.ProcessRunner;
import dev.braid.cli.template.JobCommand;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.Invocation;
import dev.braid.cli.trace.EndedRun;
import dev.braid.cli.trace.Trace;
import dev.braid.cli.trace.TraceLoader;
import dev.braid.view.internal.terminal.ProgressForm;
import dev.braid.view.internal.terminal.Style;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements {@code braid run} by wiring together the options, the input, the job runner and the reports. */
public final class RunCommand {

    private static final Duration MIN_STALL_TIMEOUT = Duration.ofSeconds(1);
    private static final int FILES_PER_RESULT = 2;

    /** The concurrency limit can grow up to this value as members join the cluster during a run. */
    private static final int MAX_GROWN_JOBS = 10_000;

    private final List<Bytes> arguments;
    private final Console console;
    private final RunOptions options;
    private final ProgramFinder programs = new ProgramFinder(Environment.get("PATH"));
    private final Tally tally = new Tally();
    private final SharedSignal signal = new SharedSignal();
    private final Screen screen;
    private final Style style;
    private final RunViews views;
    private final long start = System.nanoTime();

    /** The initial concurrency limit. Set before the first job is taken from the input. */
    private int slots = 1;

    private RunCommand(List<Bytes> arguments, Console console, RunOptions options) {
        this.arguments = arguments;
        this.console = options.temporaryDirectory().map(console::withTemporaryFolder).orElse(console);
        this.options = options;
        this.screen = new Screen(console.out(), console.terminals().out() && console.terminals().err(), console.err());
        this.style = console.style();
        this.views = new RunViews(screen, new Invocation(arguments));
    }

    /**
     * Parses the arguments and runs the command. Blocks until the run finishes or a signal stops it.
     *
     * @return the exit status
     * @throws UsageException if the command line is invalid, in which case no job has run
     */
    public static int run(List<Bytes> args, Console console) throws UsageException {
        Optional<RunOptions> options = OptionParser.parse(args, console);
        return options.isEmpty()
                ? console.print(args.contains(Bytes.of("-h")) ? Help.RUN_SUMMARY : Help.text(Subcommand.RUN))
                : new RunCommand(args, console, options.get()).execute();
    }

    private int execute() throws UsageException {
        try {
            JobCommand command = command();
            if (!options.isDryRun()) {
                FileConflicts.check(options, arguments, console);
            }
            try (RecordFiles files = RecordFiles.open(options, command, screen);
                    PipeGuard pipes = new PipeGuard(options.sources().records(), signal, System::nanoTime)) {
                var reader = new JobReader(options, command, files, console, pipes, text -> screen.printError("braid run: " + text));
                try (Input input = reader.jobs(arguments, location(), () -> slots)) {
                    return options.isDryRun() ? dryRun(command, input, files) : run(command, reader, input, files);
                }
            }
        } catch (SpawnException e) {
            console.printError("braid run: " + e.getMessage());
            return e.exitStatus();
        } catch (OutputException e) { // the job log's header could not be printed
            RunResult result = RunResult.of(e);
            if (!result.isQuiet()) {
                console.printError("braid run: " + result.reason());
            }
            return result.exitStatus();
        } catch (InputException | EngineException e) {
            console.printError("braid run: " + e.getMessage());
            return ExitStatus.FAILED;
        }
    }

    private JobCommand.Location location() {
        return options.cluster().isEmpty() ? JobCommand.Location.LOCAL : JobCommand.Location.CLUSTER;
    }

    /** Creates the command, and runs the checks that do not depend on the input. */
    private JobCommand command() throws UsageException, SpawnException {
        var command = new JobCommand(options.command(), location(), programs, warning -> screen.printError("braid run: " + warning));
        Optional<String> refusal = command.refusal();
        if (refusal.isPresent()) {
            throw new UsageException(refusal.get());
        }
        if (!options.isDryRun()) {
            command.requireProgram();
        }
        return command;
    }

    private int dryRun(JobCommand command, Input input, RecordFiles files) {
        slots = jobs(options.pace().jobs());
        int status = new DryRun(command, slots, screen).run(input);
        if (status != ExitStatus.BROKEN_PIPE) {
            files.reportSkippedFailures();
        }
        return status;
    }

    private int run(JobCommand command, JobReader reader, Input input, RecordFiles files) throws UsageException {
        options.pace().room().check(console.machine());
        try (ScratchSpace scratch = new ScratchSpace(console.temporaryFolder());
                Processes processes = new Processes(programs, options.limits().grace(), Processes.Inheritance.USER_FILES, signal);
                ProcessRunner runner = processRunner(processes);
                RunViews _ = views) {
            var runFields = new RunFields(new Invocation(arguments), files.resumableLog(), input, files.earlierJobs());
            Report report = files.withResultFiles(report(scratch, files, runFields));
            RunCanceller canceller = new RunCanceller(console, screen, processes, runner, scratch);
            progressForm().map(form -> views.addProgress(form, options.output().delivery(), console))
                    .filter(_ -> options.sources().grouping().size() == Grouping.AS_MANY_AS_FIT)
                    .ifPresent(progress -> progress.countInputs(tally::endedInputs, reader::inputTotal));
            views.open(options.views(), canceller, files.earlierJobs());
            files.openJobLog(); // opened last, because this truncates the file
            return runJobs(command, input, runner, report, runFields, files, canceller);
        }
    }

    private ProcessRunner processRunner(Processes processes) {
        Duration grace = options.limits().grace();
        Map<String, String> variables = options.temporaryDirectory().map(path -> Map.of("TMPDIR", path.text())).orElse(Map.of());
        return options.cluster().isEmpty()
                ? new LocalProcessRunner(processes, grace, variables)
                : RemoteProcessRunner.connect(
                        options.cluster().get(), Version.number(), options.limits().task(), grace,
                        options.pace().rate().map(rate -> new StartPacer(rate.limit(), rate.interval())),
                        message -> screen.printError("braid run: " + message), views::ranAt);
    }

    private int runJobs(
            JobCommand command, Input input, ProcessRunner processRunner, Report report, RunFields runFields, RecordFiles files,
            RunCanceller canceller) {
        Trace trace = views.record(
                TraceLoader.load(name -> console.variable(name).text(), arguments.stream().map(Bytes::text).toList(), console::printError),
                input, files);
        JobRunner runner = new JobRunner(command, processRunner, trace, report::open);
        Context context = options.limits().run().map(canceller.context()::withTimeout).orElse(canceller.context());
        JobLimit jobs = jobLimit(processRunner);
        MachineGate gate = new MachineGate(options.pace().room(), console.machine(), message -> screen.printError("braid run: " + message));
        FanOutRun run = new FanOutRun(options, jobs, context.withCancel(), input, runner, gate, signal, report, files, tally, screen, trace);
        canceller.listen(run);
        views.watchRetries(run);
        EndedRun endedRun = runAndReport(run, input, runFields, files, context);
        trace.runEnded(endedRun, canceller.finishRun()).ifPresent(console::printError);
        int status = canceller.exitStatus(endedRun.status());
        return status == ExitStatus.OK && files.hasLostEntries() ? ExitStatus.FAILED : status;
    }

    private JobLimit jobLimit(ProcessRunner runner) {
        int wanted = options.pace().jobs();
        if (!(runner instanceof RemoteProcessRunner cluster)) {
            slots = jobs(wanted);
            return new JobLimit.Fixed(slots);
        }
        int available = Math.max(1, cluster.slots());
        int maxJobs = Math.min(wanted == 0 ? Integer.MAX_VALUE : wanted, Math.max(available, MAX_GROWN_JOBS));
        // Warn about the open file limit only if it is too low for the slots that are available now.
        slots = jobs(Math.min(maxJobs, available));
        int ceiling = Math.max(slots, Processes.allowConcurrent(maxJobs, filesPerJob()));
        return new SlotLimit(ceiling, cluster::slots, options.output().delivery(), System::nanoTime);
    }

    private int filesPerJob() {
        return options.records().results().isEmpty() ? 0 : FILES_PER_RESULT;
    }

    /** Returns the requested concurrency limit, reduced if necessary to stay within the open file limit. */
    private int jobs(int wanted) {
        int files = filesPerJob();
        if (wanted == 0) {
            return Processes.maxConcurrent(files);
        }
        int jobs = Processes.allowConcurrent(wanted, files);
        if (jobs < wanted) {
            console.printError("braid run: -j " + wanted + ": only " + jobs + (jobs == 1 ? " job" : " jobs")
                    + " can run at a time because of the open file limit; raise it with ulimit -n");
        }
        return jobs;
    }

    private Report report(ScratchSpace scratch, RecordFiles files, RunFields runFields) {
        Tags tags = options.output().format() == Format.TAGGED
                ? options.output().tagString().<Tags>map(Tags.Text::new).orElseGet(Tags.WholeInput::new)
                : new Tags.None();
        if (options.output().format() == Format.JSON) {
            return new JsonReport(screen, scratch, style, runFields);
        }
        return switch (options.output().delivery()) {
            case LINES -> LineReport.ofLines(screen, scratch, tags, style);
            case ORDERED_LINES -> new OrderedLineReport(screen, scratch, tags, style);
            case PIECES -> LineReport.ofPieces(screen, style);
            case ORDERED, UNORDERED -> new TextReport(screen, scratch, tags, style, files::isLeftForResume);
        };
    }

    private EndedRun runAndReport(FanOutRun run, Input input, RunFields runFields, RecordFiles files, Context context) {
        Summary summary = new Summary(tally, input, style);
        RunResult result;
        try (Context.Registration _ = context.onCancel(cause -> console.setStallTimeout(stallTimeout()))) {
            result = runToResult(run, input, files);
            if (!result.reason().isEmpty()) {
                runFields.stopped(result.reportedEnd(), result.reason());
            }
            if (!result.isQuiet()) {
                result = flush(run, result, input, files);
            }
        } finally {
            views.closeProgress();
        }
        printSummary(result, summary, files);
        boolean hasEarlierFailures = files.earlierJobs().failed() > 0 && !run.limit().isSuccessWith(files.earlierJobs().succeeded());
        int status = result.exitStatus() == ExitStatus.OK && hasEarlierFailures ? ExitStatus.FAILED : result.exitStatus();
        return summary.toEndedRun(
                status, result.end(), result.reportedEnd(), result.reason(), result.redactedReason(), result.decisiveFailure());
    }

    /** Returns how long a stopped run waits on a blocked output stream before it gives up. */
    private Duration stallTimeout() {
        return options.limits().grace().compareTo(MIN_STALL_TIMEOUT) < 0 ? MIN_STALL_TIMEOUT : options.limits().grace();
    }

    private RunResult flush(FanOutRun run, RunResult result, Input input, RecordFiles files) {
        try {
            run.flush(result.decisiveFailure());
            if (run.limit().isSuccess()) {
                files.markComplete();
            } else if (tally.hasStartedAll(input)) {
                files.onAllJobsEnded();
            }
            return result;
        } catch (OutputException e) {
            return result.withOutputFailure(e);
        }
    }

    private RunResult runToResult(FanOutRun run, Input input, RecordFiles files) {
        try {
            run.run();
            if (input.jobCount() == 0) {
                files.onNoJobs();
            }
        } catch (TaskTimeoutException e) {
            return RunResult.of(e);
        } catch (DeadlineExceededException e) {
            return RunResult.timedOut(options.limits().run());
        } catch (CancelledException e) {
            if (!(e.getCause() instanceof HaltException)) {
                return RunResult.of(e);
            }
            // A job whose output cannot be written counts as cancelled, even if its failure has halted the run.
            Optional<RunResult> unwritable = RunResult.ofSuppressedOutputFailure(e);
            if (unwritable.isPresent() && !tally.hasFailures()) {
                return unwritable.get();
            }
        } catch (OutputException e) {
            return RunResult.of(e);
        } catch (InputException e) {
            return RunResult.of(e);
        } catch (InterruptedException e) {
            return RunResult.interrupted();
        }
        HaltLimit limit = run.limit();
        int exitStatus = tally.hasFailures() && !limit.isSuccess() ? ExitStatus.FAILED : ExitStatus.OK;
        if (limit.hasEndedRun()) {
            return RunResult.stopped(exitStatus, limit, limit.decisiveFailure().flatMap(run::unprintedResult));
        }
        return limit.isReached() && !tally.hasStartedAll(input) ? RunResult.halted(exitStatus, limit) : RunResult.complete(exitStatus);
    }

    private void printSummary(RunResult result, Summary summary, RecordFiles files) {
        Duration duration = Duration.ofNanos(System.nanoTime() - start);
        if (result.isQuiet()) {
            return;
        }
        files.reportSkippedFailures();
        String stop = result.reason() + result.detail();
        if (options.halt().isDefault() && result.decisiveFailure().isPresent()) {
            screen.printError(summary.stoppedByDefault(stop, duration, result.decisiveFailure().get().job()));
        } else if (result.exitStatus() != ExitStatus.OK && !stop.isEmpty()) {
            screen.printError(summary.stopped(stop, duration));
        } else if (result.exitStatus() != ExitStatus.OK || isSummaryWanted()) {
            screen.printError(stop.isEmpty() ? summary.complete(duration) : summary.satisfied(stop, duration));
        }
    }

    /** Returns whether to print the summary even if all jobs succeeded. */
    private boolean isSummaryWanted() {
        return switch (options.output().progress()) {
            case AUTO -> console.terminals().err() || console.terminalVariables().isCi();
            case PLAIN -> true;
            case NONE -> false;
        };
    }

    private Optional<ProgressForm> progressForm() {
        boolean isInputTyped = options.sources().hasStandardInput() && console.terminals().in();
        return switch (options.output().progress()) {
            case AUTO -> console.terminalVariables().isCi()
                    ? Optional.of(ProgressForm.PRINTED)
                    : console.canDraw() && !isInputTyped ? Optional.of(ProgressForm.REDRAWN) : Optional.empty();
            case PLAIN -> Optional.of(ProgressForm.PRINTED);
            case NONE -> Optional.empty();
        };
    }
}
