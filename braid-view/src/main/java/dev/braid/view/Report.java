package dev.braid.view;

import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.view.internal.file.FileFormat;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * An observer that writes a report of its runs: an HTML page that opens without a network. It shows which tasks ran when, which ones were
 * slow, and what failed, and why.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(Report.toFile(Path.of("crawl.html")));
 * }</pre>
 *
 * <p>The file grows while runs are in progress, and is complete when the call returns. If the program is
 * killed, the report shows what happened until then, and says that it was cut off.
 *
 * <p>Tasks have the names of the strings, numbers, paths, URIs and other values of the JDK that they work on; others have the run's name and
 * a number. The keys of {@link dev.braid.FanOut#withLimitPer} are shown likewise. So the file may contain secrets, and only its owner
 * can read it.
 *
 * <p>One object serves any number of policies, which share the file.
 */
public final class Report implements Observer {

    private final Observer recorder;

    private Report(Observer recorder) {
        this.recorder = recorder;
    }

    /**
     * Returns an observer that writes to {@code file}. Creates the file, or replaces what it contains.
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
