package dev.braid.view;

import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.terminal.ErrorTerminal;
import dev.braid.view.internal.terminal.ProgressForm;
import dev.braid.view.internal.terminal.ProgressLine;
import dev.braid.view.internal.terminal.TerminalProgress;
import dev.braid.view.internal.terminal.TerminalVariables;
import java.time.Duration;
import java.util.List;

/**
 * An observer that displays a progress bar in the terminal. It shows how many tasks are done, running, waiting and failed, the estimated
 * time remaining, and the longest-running tasks.
 *
 * <pre>{@code
 * FanOut crawl = FanOut.limit(64).withName("crawl").withTaskNames(url -> url);
 * List<Page> pages = crawl.withObserver(Progress.toTerminal()).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <pre>{@code
 * crawl: ████████░░░░░░░░░░░░ 412/1000 done, 64 running, 3 failed, 41/s, 15 s left, 524 waiting, https://example.org/a (12 s)
 * }</pre>
 *
 * <p>Progress is written to standard error and occupies the bottom row of the terminal, while task output scrolls above it. A summary is
 * printed when the run finishes. Runs shorter than 0.3 seconds show no progress. {@code NO_COLOR} is respected.
 * The count of tasks that are done includes the failed ones.
 *
 * <p>The line is redrawn three times a second, each time after querying the terminal size with {@code stty}. Resizing the terminal may
 * leave one stale progress line in the output. The bottom row stays reserved after Ctrl-Z, and after {@code kill -9} until you run
 * {@code reset}.
 *
 * <p>If {@code CI} is set, {@code TERM} is {@code dumb}, or {@code stty} cannot report the size, plain lines are printed instead. They
 * appear every 5 seconds, slowing to one per minute in long runs. Without a terminal, nothing is printed unless {@code CI} is set. On
 * Windows, Braid can only check that standard input and output are a terminal, so the lines also go to a redirected standard error.
 *
 * <p>The time remaining is estimated from finished tasks. It is shown as unknown once the estimate has been exceeded, or if no task
 * finishes for three times as long as usual. A stalled run shows the task that it is waiting for.
 *
 * <p>The line is truncated to fit the terminal, and control characters in task names have no effect.
 *
 * <p>If you add this observer to a {@link dev.braid.pipeline.Pipeline} with {@code under(p -> p.withObserver(progress))}, the line shows
 * how many elements the pipeline has read and delivered, and the counts of each stage that runs tasks or has failures. To see a stage's
 * long-running tasks too, add the same instance to its policy.
 *
 * <p>An instance can be shared by any number of policies. If several runs are active, the oldest is shown.
 */
public final class Progress implements Observer {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final OfRun NOBODY = new OfRun() {};

    private final Observer observer;

    private Progress(Observer observer) {
        this.observer = observer;
    }

    /** Returns an observer that shows progress on standard error if it is a terminal or {@code CI} is set. */
    public static Progress toTerminal() {
        TerminalVariables variables = TerminalVariables.ofProcess();
        if (!ErrorTerminal.isTerminal() && !variables.isCi()) {
            return new Progress(new Observer() {
                @Override
                public OfRun observe(Run run) {
                    return NOBODY;
                }
            });
        }
        ErrorTerminal terminal = ErrorTerminal.ofProcess();
        ProgressForm form = variables.canRedraw() && terminal.columns() > 0 ? ProgressForm.REDRAWN : ProgressForm.PRINTED;
        var format = new ProgressLine(variables.style(), terminal.glyphs());
        var view = new TerminalProgress(terminal, form, format, run -> ProgressLine.printable(run.run().name()) + ": ", System::nanoTime);
        return new Progress(new Recorder(INTERVAL, List.of(view)));
    }

    @Override
    public Propagator.Snapshot capture() {
        return observer.capture();
    }

    @Override
    public OfRun observe(Run run) {
        return observer.observe(run);
    }
}
