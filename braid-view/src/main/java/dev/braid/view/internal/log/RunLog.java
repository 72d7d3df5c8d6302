package dev.braid.view.internal.log;

import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * Writes runs as the JSON lines that the HTML report and the live dashboard read.
 *
 * <p>A report consists of the viewer followed by these lines, in {@code <script type="application/x-ndjson">} elements. A comparison
 * contains two logs, each preceded by a line with a {@code file} field. Times are in microseconds since {@code at}, which is in
 * milliseconds since 1970. They can be negative in a report built from several earlier runs.
 *
 * <p>There are six kinds of lines:
 * <ul>
 * <li>Header: {@code braid} (the format version), {@code at}.
 * <li>Run started: {@code run} (its ID), {@code began}, {@code called} (for a stage, when its pipeline was called), {@code name},
 *     {@code limit}, {@code tasks}, {@code in} (the enclosing run and task).
 * <li>Command line of {@code braid run}: {@code run}, and {@code command} or, if that is unknown, {@code firstJob}.
 * <li>Failure cause: {@code run}, {@code cause} (its number), {@code kind}, {@code text} (optionally followed by {@code "\nCaused by: "}
 *     and the root cause), {@code detail}, {@code pattern} (the text with {@code …} for its variable parts).
 * <li>Task update: {@code run}, {@code now}, {@code total}, {@code left} (time remaining), {@code stage}, {@code queues} (task counts by
 *     reason), {@code running}, {@code ended}, {@code blocks}, {@code times}, {@code failures}.
 * <li>Run finished: {@code run}, {@code end}, {@code stage}, {@code outcome}, {@code cause}, {@code succeeded}, {@code failed},
 *     {@code cancelled}, {@code notStarted}.
 * </ul>
 *
 * <p>These fields use positional arrays:
 * <ul>
 * <li>{@code stage}: pipeline ID, time spent waiting for input, time spent blocked on output.
 * <li>{@code running}: index, lane, start, name, an object with {@code key}.
 * <li>{@code ended}: index, lane, start, duration, outcome (0 succeeded, 1 failed, 2 cancelled), name, an object with {@code cause},
 *     {@code text}, {@code detail}, {@code command}, {@code waited}, {@code queued}, {@code attempts}, {@code member} and {@code key}.
 * <li>{@code queued}: the duration of the longest wait for permits or a rate limit, and its reason, compressed like a name.
 * <li>{@code attempts}: start, duration, outcome, whether it was a hedge, cause, text.
 * <li>{@code blocks}: lane, start, duration, the numbers of succeeded, failed and cancelled tasks, the sum of their durations.
 * <li>{@code times}: alternating duration buckets and counts for the tasks in blocks. Bucket b starts at 2^(b/8) µs.
 * <li>{@code failures}: alternating cause numbers and counts for the tasks in blocks.
 * </ul>
 *
 * <p>Unknown and empty values are omitted, as are a {@code text} and {@code detail} that equal the cause's. Names may be prefix-compressed:
 * {@code [9,"b.c"]} means the first nine characters of the previous name in the list, followed by {@code b.c}.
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
