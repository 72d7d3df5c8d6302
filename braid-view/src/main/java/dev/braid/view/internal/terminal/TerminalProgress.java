package dev.braid.view.internal.terminal;

import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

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
        ProgressNumbers numbers = ProgressNumbers.of(run, held.flatMap(outputs -> outputs.count(now)), now);
        if (form == ProgressForm.PRINTED) {
            target.print(prefix.apply(run) + ProgressLine.plain(numbers));
            return;
        }
        int columns = target.columns();
        String text = prefix.apply(run);
        target.show(columns == 0 ? "" : CUT + text + format.forTerminal(numbers, columns - text.length()) + WRAP);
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
            run.summary().ifPresent(summary -> target.print(prefix.apply(run) + ProgressLine.result(summary)));
        }
    }

    /** Removes the line for good, after waiting for one that is being drawn. */
    @Override
    public synchronized void close() {
        isClosed = true;
        target.show("");
    }
}
