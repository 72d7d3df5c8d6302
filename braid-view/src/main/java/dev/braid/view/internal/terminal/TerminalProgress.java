package dev.braid.view.internal.terminal;

import dev.braid.Observer.PipelineProgress;
import dev.braid.Observer.Summary;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.model.ShortText;
import dev.braid.view.internal.model.TaskEnd;
import dev.braid.view.internal.model.TaskTotal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Shows the progress of a run in a terminal. If several runs are active, it shows the oldest top-level run. */
public final class TerminalProgress implements RunView, AutoCloseable {

    /** Turns off line wrapping, so that an overlong line stays in one row. Excess characters overwrite the last column. */
    private static final String CUT = "\033[?7l";

    private static final String WRAP = " \033[?7h";

    private final StatusLine target;
    private final ProgressForm form;
    private final ProgressLine format;
    private final Function<RecordedRun, String> prefix;
    private final LongSupplier clock;

    // Guarded by this. View methods are called by one thread at a time, but any thread may call close().
    private final List<RecordedRun> runs = new ArrayList<>();
    private long lastShown; // 0 until the oldest run's progress has been shown
    private boolean isClosed;
    private Optional<HeldOutputs> held = Optional.empty();
    private UnaryOperator<ProgressNumbers> unit = UnaryOperator.identity();

    /**
     * Creates a view.
     *
     * @param prefix returns the text to print before a run's progress
     * @param clock the recorder's clock, in nanoseconds
     */
    public TerminalProgress(StatusLine target, ProgressForm form, ProgressLine format, Function<RecordedRun, String> prefix, LongSupplier clock) {
        this.target = target;
        this.form = form;
        this.format = format;
        this.prefix = prefix;
        this.clock = clock;
    }

    /**
     * Makes this view show which task is holding back output, and announce the failures among the tasks that are held back. Intended for a
     * single run that prints its output in input order.
     */
    public synchronized void watchOrder() {
        held = Optional.of(new HeldOutputs());
    }

    /** Makes this view count inputs instead of tasks. Intended for a single run in which each task processes many inputs. */
    public synchronized void countInputs(LongSupplier ended, Supplier<TaskTotal> total) {
        unit = numbers -> numbers.ofInputs(ended.getAsLong(), total.get());
    }

    @Override
    public synchronized void begin(RecordedRun run) {
        if (run.around().isEmpty()) {
            runs.add(run);
        }
    }

    @Override
    public synchronized void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {
        held.ifPresent(outputs -> outputs.update(run, ended));
    }

    @Override
    public synchronized void flush() {
        if (runs.isEmpty() || isClosed) {
            return;
        }
        RecordedRun run = runs.getFirst();
        long now = clock.getAsLong();
        held.ifPresent(outputs -> outputs.takeFailed(now).forEach(task -> target.print(prefix.apply(run) + format.heldFailure(task))));
        long elapsed = now - run.start();
        boolean isDue = lastShown == 0 ? elapsed >= form.firstNanos() : now - lastShown >= form.intervalNanos(elapsed);
        if (!isDue) {
            return;
        }
        lastShown = now;
        String text = prefix.apply(run);
        if (form == ProgressForm.PRINTED) {
            target.print(text + plainLineOf(run, now));
            return;
        }
        int columns = target.columns();
        target.show(columns == 0 ? "" : CUT + text + fittedLineOf(run, now, columns - text.length()) + WRAP);
    }

    private String plainLineOf(RecordedRun run, long now) {
        return run.pipeline().map(pipeline -> lineOf(pipeline, now)).orElseGet(() -> ProgressLine.plain(numbersOf(run, now)));
    }

    private String fittedLineOf(RecordedRun run, long now, int columns) {
        return run.pipeline()
                .map(pipeline -> ShortText.of(lineOf(pipeline, now), Math.max(2, columns - 1)))
                .orElseGet(() -> format.forTerminal(numbersOf(run, now), columns));
    }

    private ProgressNumbers numbersOf(RecordedRun run, long now) {
        return unit.apply(ProgressNumbers.of(run, held.flatMap(outputs -> outputs.count(now)), now));
    }

    /** Returns a pipeline's progress line. It lists long-running tasks only for the stages that also use this view. */
    private String lineOf(PipelineProgress pipeline, long now) {
        List<RecordedRun> stages =
                runs.stream().filter(run -> run.stageWaits().filter(waits -> waits.pipeline() == pipeline.pipeline()).isPresent()).toList();
        return ProgressLine.ofPipeline(pipeline, ProgressNumbers.longestOf(stages, now));
    }

    @Override
    public synchronized void end(RecordedRun run) {
        boolean wasShown = !runs.isEmpty() && runs.getFirst() == run && lastShown != 0;
        runs.remove(run);
        if (isClosed) {
            return;
        }
        if (wasShown) {
            lastShown = 0;
            run.summary().ifPresent(summary -> target.print(prefix.apply(run) + resultOf(run, summary)));
        }
    }

    private static String resultOf(RecordedRun run, Summary summary) {
        return run.pipeline()
                .map(pipeline -> ProgressLine.resultOfPipeline(pipeline, summary))
                .orElseGet(() -> ProgressLine.result(summary, run.ended().of(TaskEnd.EXHAUSTED)));
    }

    /** Removes the status line permanently. Waits for any redraw that is in progress. */
    @Override
    public synchronized void close() {
        isClosed = true;
        target.show("");
    }
}
