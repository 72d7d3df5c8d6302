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

/** Shows the progress of a run in a terminal. If there are several, shows the one that has lasted longest and is in no other. */
public final class TerminalProgress implements RunView, AutoCloseable {

    /** Keeps a line that is too long from taking two rows; its last character is then in the last column. */
    private static final String CUT = "\033[?7l";

    private static final String WRAP = " \033[?7h";

    private final StatusLine target;
    private final ProgressForm form;
    private final ProgressLine format;
    private final Function<RecordedRun, String> prefix;
    private final LongSupplier clock;

    // Guarded by this: views are called by one thread at a time, but any thread may close this.
    private final List<RecordedRun> runs = new ArrayList<>();
    private long lastShown; // 0 if the progress of the first run was not shown
    private boolean isClosed;
    private Optional<HeldOutputs> held = Optional.empty();
    private UnaryOperator<ProgressNumbers> unit = UnaryOperator.identity();

    /**
     * Creates a view.
     *
     * @param prefix returns what stands before the numbers of a run
     * @param clock the time of the recorder, now
     */
    public TerminalProgress(StatusLine target, ProgressForm form, ProgressLine format, Function<RecordedRun, String> prefix, LongSupplier clock) {
        this.target = target;
        this.form = form;
        this.format = format;
        this.prefix = prefix;
        this.clock = clock;
    }

    /** For a single run that prints the outputs of its tasks in order: shows which task holds back others, and announces their failures. */
    public synchronized void watchOrder() {
        held = Optional.of(new HeldOutputs());
    }

    /** For a single run whose tasks each have many inputs: measures the progress in inputs. */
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

    /** Returns a pipeline's line. It can name the tasks of those stages that share this view. */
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

    /** Removes the line for good, after waiting for one that is being drawn. */
    @Override
    public synchronized void close() {
        isClosed = true;
        target.show("");
    }
}
