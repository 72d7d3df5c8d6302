package dev.braid.view.internal.log;

import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.model.TaskBlock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Writes runs as the JSON lines that the HTML report and the live dashboard read. Users depend on this versioned format, which is
 * documented in {@code docs/observability/visualizing.md}.
 */
public final class RunLog implements RunView {

    private static final int VERSION = 1;
    private static final long NANOS_PER_MICRO = 1_000;

    /** How often a run without news gets a line, so that a log that is cut off tells how long it lasted. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    private final LineSink lines;
    private final Duration interval;
    private final LongSupplier clock;

    /** The recorder's time at time 0 of the log. */
    private final long epoch;

    /** The runs in progress, by id. */
    private final Map<Long, RunLines> runs = new HashMap<>();

    /**
     * Begins a log.
     *
     * @param interval the least time between two lines about the tasks of a run
     * @param epochMillis the time of day at which the log begins
     * @param clock the time of the recorder, now
     */
    public RunLog(LineSink lines, Duration interval, long epochMillis, LongSupplier clock) {
        this.lines = lines;
        this.interval = interval;
        this.clock = clock;
        this.epoch = clock.getAsLong();
        lines.add(0, JsonLine.of(json -> {
            json.writeNumberField("braid", VERSION);
            json.writeNumberField("at", epochMillis);
        }));
    }

    /** Begins a log, now. */
    public static RunLog begin(LineSink lines, Duration interval) {
        return new RunLog(lines, interval, System.currentTimeMillis(), System::nanoTime);
    }

    @Override
    public void begin(RecordedRun run) {
        runs.put(run.run().id(), new RunLines(lines, run, time -> (time - epoch) / NANOS_PER_MICRO));
    }

    @Override
    public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {
        Objects.requireNonNull(runs.get(run.run().id())).add(begun, ended, clock.getAsLong());
    }

    @Override
    public void dropped(RecordedRun run, TaskBlock tasks) {
        Objects.requireNonNull(runs.get(run.run().id())).addDropped(tasks);
    }

    @Override
    public void flush() {
        long now = clock.getAsLong();
        runs.values().forEach(run -> run.writeIfDue(now, interval.toNanos(), SILENCE.toNanos()));
        lines.flush();
    }

    @Override
    public void breakOff(RecordedRun run) {
        end(run);
    }

    @Override
    public void end(RecordedRun run) {
        Objects.requireNonNull(runs.remove(run.run().id())).end(clock.getAsLong());
    }
}
