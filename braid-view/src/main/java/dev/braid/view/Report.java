package dev.braid.view;

import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.view.internal.file.FileFormat;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * An observer that writes a self-contained HTML report, which can be viewed offline. The report shows when each task ran, which tasks were
 * slow, and what failed and why.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(Report.toFile(Path.of("crawl.html")));
 * }</pre>
 *
 * <p>The file is written incrementally and is complete when the call returns. Until then, the report reloads itself in the browser unless
 * you interact with it. A run that has written nothing for 12 seconds is marked as incomplete, which means that the program was killed or
 * the file is a copy. The last second of such a run may be missing. As with a {@link Trace}, tasks wait for a slow writer, and are counted
 * but not recorded while it is stalled.
 *
 * <p>Tasks are labeled as described in {@link dev.braid.FanOut#withTaskNames}, or else with the run name and task index. Keys from
 * {@link dev.braid.FanOut#withLimitPer} are shown if they are strings, numbers or similar JDK value types. Names, keys and exception
 * messages may contain secrets, so the file is readable only by its owner.
 *
 * <p>Failures are grouped by type, message and root cause. Grouping ignores the task's name and any numbers, IDs, paths, addresses and
 * quoted text in the message, except for HTTP status codes. Stack traces are limited to 100 frames per exception. They are kept for the
 * first failure in each group and for the longest-running cancelled tasks.
 *
 * <p>A task that was queued for at least 1 ms shows its longest wait, with the pool's state at the start of that wait: {@code 900 ms
 * waiting for database permits (20 in use, 143 waiting)}. Cancelled tasks that spent most of their time queued are reported below the
 * headline.
 *
 * <p>An instance can be shared by any number of policies, whose runs all go to the same file.
 */
public final class Report implements Observer {

    private final Observer recorder;

    private Report(Observer recorder) {
        this.recorder = recorder;
    }

    /**
     * Returns an observer that writes to {@code file}, creating or overwriting it.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public static Report toFile(Path file) {
        return new Report(ViewFile.observe("Report.toFile", file, FileFormat.REPORT));
    }

    @Override
    public Propagator.Snapshot capture() {
        return recorder.capture();
    }

    @Override
    public OfRun observe(Run run) {
        return recorder.observe(run);
    }
}
