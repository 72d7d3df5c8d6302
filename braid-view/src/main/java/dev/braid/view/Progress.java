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
 * An observer that shows the progress of runs in the terminal: how many tasks are done, running, waiting and failed, how much time is left,
 * and which tasks have been running longest.
 *
 * <pre>{@code
 * List<Page> pages = FanOut.limit(64).withName("crawl").withObserver(Progress.toTerminal()).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <pre>{@code
 * crawl: ████████░░░░░░░░░░░░ 412/1000 done, 64 running, 3 failed, 41/s, 15 s left, 524 waiting, https://example.org/a (12 s)
 * }</pre>
 *
 * <p>The progress is one line on standard error, in the last row of the terminal, and at the end the result is printed. What tasks print
 * scrolls above it. Runs of less than 0.3 seconds show none. {@code NO_COLOR} is respected. With {@code TERM=dumb}, and in a terminal whose
 * size {@code stty} cannot tell, a new line is printed now and then instead. So it is where {@code CI} is set, also without a terminal;
 * elsewhere nothing is printed without one.
 *
 * <p>One object serves any number of policies. Of several runs at once, the one that began first is shown.
 */
public final class Progress implements Observer {

    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final OfRun NOBODY = new OfRun() {};

    private final Observer observer;

    private Progress(Observer observer) {
        this.observer = observer;
    }

    /** Returns an observer that shows progress on standard error, if that is a terminal or {@code CI} is set. */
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
        var format = new ProgressLine(variables.style(), variables.glyphs());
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
