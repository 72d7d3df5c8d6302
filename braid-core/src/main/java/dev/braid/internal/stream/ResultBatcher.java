package dev.braid.internal.stream;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.host.Watchdog;

/**
 * Decides how many results a parked reader waits for, because waking the reader costs as much as several short tasks. A periodic timer also
 * wakes the reader, in case a task or the source blocks. A timed park would instead reprogram a hardware timer for each batch, which would
 * cancel out most of the gain.
 */
final class ResultBatcher extends Watchdog {

    private static final long MAX_DELAY_NANOS = 1_000_000;

    /**
     * If CPU-bound results arrive faster than this, they are batched even when the source is the bottleneck, but with a shorter maximum
     * delay.
     */
    private static final long SHORT_INTERVAL_NANOS = 20_000;

    private static final long SHORT_DELAY_NANOS = 200_000;
    private static final int MAX_BACKLOG = 16;

    private final Window window;
    private final CrewControl crew;
    private final Runnable wakeReader;

    /**
     * A score that is positive if tasks were ready to start during most of the reader's recent waits. If no tasks are ready, batching would
     * add latency without improving throughput.
     */
    private int backlog = -MAX_BACKLOG / 4;

    /** Whether the reader has asked for a batch since the last check; set by the reader, cleared by the timer. */
    private volatile boolean requested;

    ResultBatcher(Window window, CrewControl crew, Runnable wakeReader) {
        super(crew.host());
        this.window = window;
        this.crew = crew;
        this.wakeReader = wakeReader;
    }

    /**
     * Returns the size of the next batch, given the recent interval between results. If the size exceeds 1, also starts the timer that
     * wakes the reader.
     */
    long nextBatch(long interval) {
        boolean hasTask = crew.hasTask();
        backlog = Math.clamp(backlog + (hasTask ? 1 : -4), -MAX_BACKLOG, MAX_BACKLOG);
        boolean fast = window.hasGrown() && interval < SHORT_INTERVAL_NANOS;
        long delay = hasTask && backlog > 0 ? MAX_DELAY_NANOS / 2 : fast ? SHORT_DELAY_NANOS : 0;
        // While the reader wakes up, the window must have space for two tasks on each of the other CPUs. Results in a small window are
        // therefore not batched if there is an idle CPU for the reader.
        long spare = window.hasGrown() ? window.size() : window.size() - 2L * (crew.host().carriers() - 1) + 1;
        long batch = Math.min(delay / Math.max(1, interval), Math.min(spare, window.size() / 2 + 1));
        if (batch > 1) {
            requested = true;
            begin(MAX_DELAY_NANOS);
        }
        return batch;
    }

    @Override
    protected long check() {
        long next = requested ? MAX_DELAY_NANOS : IDLE;
        requested = false;
        wakeReader.run();
        return next;
    }

    @Override
    protected void onFailed(Throwable thrown) {
        wakeReader.run();
    }
}
