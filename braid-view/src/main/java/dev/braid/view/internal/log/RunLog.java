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
 * specified in the {@linkplain dev.braid.view##report-data-format documentation of the public package}.
 */
public final class RunLog implements RunView {

    private static final int VERSION = 1;
    private static final long NANOS_PER_MICRO = 1_000;

    /** How often an idle run writes a heartbeat line, so that a truncated log still shows how long the run lasted. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    private final LineSink lines;
    private final Duration interval;
    private final LongSupplier clock;

    /** The reading of the recorder's clock at the start of the log. */
    private final long epoch;

    /** The active runs, keyed by ID. */
    private final Map<Long, RunLines> runs = new HashMap<>();

    /**
     * Creates a log and writes its header.
     *
     * @param interval the minimum time between two task updates of a run
     * @param epochMillis the wall-clock time at which the log starts
     * @param clock the recorder's clock, in nanoseconds
     */
    public RunLog(LineSink lines, Duration interval, long epochMillis, LongSupplier clock) {
        this(lines, interval, epochMillis, clock.getAsLong(), clock);
    }

    /** Creates a log that started when {@code clock} read {@code epoch}, and writes its header. */
    public RunLog(LineSink lines, Duration interval, long epochMillis, long epoch, LongSupplier clock) {
        this.lines = lines;
        this.interval = interval;
        this.clock = clock;
        this.epoch = epoch;
        lines.add(0, JsonLine.of(json -> {
            json.writeNumberField("braid", VERSION);
            json.writeNumberField("at", epochMillis);
        }));
    }

    private RunLog(RunLog other, LongSupplier clock) {
        this.lines = other.lines;
        this.interval = other.interval;
        this.clock = clock;
        this.epoch = other.epoch;
    }

    /** Returns a view that adds runs to this log, but reads another clock. Each replayed run has a clock of its own. */
    public RunLog withClock(LongSupplier other) {
        return new RunLog(this, other);
    }

    /** Creates a log that starts now and uses the system clock. */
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
    public void end(RecordedRun run) {
        Objects.requireNonNull(runs.remove(run.run().id())).end(clock.getAsLong());
    }
}
