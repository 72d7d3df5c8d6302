package dev.braid.cli.run;

import dev.braid.cli.console.Console;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.input.Input;
import dev.braid.cli.os.OwnSockets;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.Delivery;
import dev.braid.cli.plan.RunOptions.ViewOptions;
import dev.braid.cli.report.EarlierJobs;
import dev.braid.cli.report.ScreenStatus;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.Invocation;
import dev.braid.cli.trace.Trace;
import dev.braid.cli.view.CommandView;
import dev.braid.cli.view.EarlierSuccesses;
import dev.braid.cli.view.RecordingTrace;
import dev.braid.cli.view.ViewFile;
import dev.braid.view.internal.file.FileFormat;
import dev.braid.view.internal.file.ReportWriter;
import dev.braid.view.internal.live.LineStore;
import dev.braid.view.internal.live.PageServer;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.model.TaskTotal;
import dev.braid.view.internal.terminal.ProgressForm;
import dev.braid.view.internal.terminal.ProgressLine;
import dev.braid.view.internal.terminal.TerminalProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Manages the views of a run: terminal progress, the {@code --report} and {@code --trace} files, and the live dashboard. */
final class RunViews implements AutoCloseable {

    /** The interval at which jobs are written to the HTML report. Writing them in batches keeps the file small. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

    private final Screen screen;
    private final Invocation invocation;
    private final List<RunView> views = new ArrayList<>();
    private Optional<TerminalProgress> progress = Optional.empty();
    private Optional<PageServer> page = Optional.empty();

    // These fields are set before the run begins.
    private EarlierJobs earlier = new EarlierJobs();
    private Optional<RecordingTrace> recorded = Optional.empty();

    RunViews(Screen screen, Invocation invocation) {
        this.screen = screen;
        this.invocation = invocation;
    }

    /** Adds a terminal progress display of the given form. */
    TerminalProgress addProgress(ProgressForm form, Delivery delivery, Console console) {
        var terminal = new TerminalProgress(
                new ScreenStatus(screen, console.columns()),
                form,
                new ProgressLine(console.style(), console.terminalVariables().glyphs()),
                _ -> form == ProgressForm.PRINTED ? "braid run: " : "",
                System::nanoTime);
        if (delivery.isOrdered()) {
            terminal.watchOrder();
        }
        progress = Optional.of(terminal);
        views.add(terminal);
        return terminal;
    }

    /** Opens the requested files. If the dashboard was requested, starts it and prints its address. */
    void open(ViewOptions options, RunCanceller canceller, EarlierJobs earlierJobs) throws UsageException {
        earlier = earlierJobs;
        if (options.report().isPresent()) {
            openFile("--report ", options.report().get(), FileFormat.REPORT);
        }
        if (options.trace().isPresent()) {
            openFile("--trace ", options.trace().get(), FileFormat.TRACE);
        }
        if (options.port().isPresent()) {
            openPage(options.port().getAsInt(), canceller);
        }
    }

    private void openFile(String option, Bytes name, FileFormat format) throws UsageException {
        try {
            var file = new ViewFile(name);
            Consumer<IOException> onFailure = e -> screen.printError("braid run: " + option + name + " is incomplete: " + e.getMessage());
            if (format == FileFormat.REPORT) {
                addPage(new ReportWriter(file, onFailure), REPORT_INTERVAL);
            } else {
                views.add(format.begin(file, onFailure));
            }
        } catch (IOException e) {
            throw new UsageException(option + name + ": cannot be written: " + e.getMessage());
        }
    }

    private void openPage(int port, RunCanceller canceller) throws UsageException {
        var lines = new LineStore();
        try {
            var sockets = new OwnSockets();
            var server = new PageServer(port, lines, _ -> canceller.cancelFromPage(), sockets::closeOnExec);
            page = Optional.of(server);
            addPage(lines, Duration.ZERO);
            screen.printError("braid run: " + server.address());
        } catch (IOException e) {
            throw new UsageException(
                    "--ui=" + port + ": cannot start the dashboard: " + e.getMessage() + "; use just --ui for any free port");
        }
    }

    private void addPage(LineSink lines, Duration interval) {
        views.add(new EarlierSuccesses(lines, earlier::skippedSuccesses));
        views.add(RunLog.begin(lines, interval));
        views.add(new CommandView(lines, invocation.commandLine()));
    }

    /** Wraps the trace so that it also sends events to the views. Returns {@code trace} itself if there are no views. */
    Trace record(Trace trace, Input input, RecordFiles files) {
        if (views.isEmpty()) {
            return trace;
        }
        Supplier<TaskTotal> total = () -> new TaskTotal(input.jobCount() + earlier.skippedFailures(), input.isCountFinal());
        var recording = new RecordingTrace(trace, views, total, earlier::skippedFailures);
        files.onEarlierFailure(recording::failedEarlier);
        recorded = Optional.of(recording);
        return recording;
    }

    /** Lets the views recognize a job that is stopped before its retry. */
    void watchRetries(FanOutRun run) {
        recorded.ifPresent(trace -> trace.watchRetries(run::hasAttemptsLeft));
    }

    /** Records which cluster member ran the current job. */
    void ranAt(String member) {
        recorded.ifPresent(trace -> trace.ranAt(member));
    }

    /** Removes the progress display from the terminal. */
    void closeProgress() {
        progress.ifPresent(TerminalProgress::close);
    }

    @Override
    public void close() {
        page.ifPresent(PageServer::close);
    }
}
