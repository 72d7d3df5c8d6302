package dev.braid.view;

import dev.braid.CancelledException;
import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.observe.Diagnosis;
import dev.braid.view.internal.live.LineStore;
import dev.braid.view.internal.live.PageServer;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.Recorder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * An observer that serves a live dashboard of its runs. The dashboard looks like a {@link Report}, but updates continuously and has a
 * button that cancels a run after confirmation.
 *
 * <pre>{@code
 * LivePage page = LivePage.open();
 * System.err.println(page.address());
 * CRAWL.withObserver(page).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <p>The dashboard is reachable only from this machine, and only through the full URL, which contains a secret token. Browsers can connect
 * and disconnect at any time, and a slow browser never blocks a run. The server stops when this object is closed or the program exits.
 *
 * <p>Memory use is bounded, even for an endless run. The dashboard holds up to 1,000 finished runs and about 32 million characters. When it
 * is full, it discards the oldest finished runs. If runs in progress take up most of the space, one of them is summarized instead: its
 * totals, failure causes, running tasks and 100 slowest tasks are kept, and its next 10,000 tasks are listed individually again.
 *
 * <p>Selecting text freezes that section of the dashboard, so that you can copy it.
 *
 * <p>An instance can be shared by any number of policies.
 */
public final class LivePage implements Observer, AutoCloseable {

    /** The exception message for a run that is cancelled from the dashboard. */
    static final String CAUSE = "cancelled from the live dashboard";

    private static final OfRun NOBODY = new OfRun() {};
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final PageServer server;
    private final Recorder recorder;

    /** Set by the thread that calls {@link #close}. Runs that start afterward are not recorded. */
    private volatile boolean isClosed;

    private LivePage(PageServer server, Recorder recorder) {
        this.server = server;
        this.recorder = recorder;
    }

    /** Starts a dashboard on any free port. */
    public static LivePage open() {
        return open(0);
    }

    /**
     * Starts a dashboard on the given local port.
     *
     * @throws UncheckedIOException if the port cannot be bound
     */
    public static LivePage open(int port) {
        var lines = new LineStore();
        try {
            var server = new PageServer(
                    port, lines, run -> Diagnosis.cancel(run, new CancelledException(CAUSE)), () -> {});
            return new LivePage(server, new Recorder(INTERVAL, List.of(RunLog.begin(lines, Duration.ZERO))));
        } catch (IOException e) {
            throw new UncheckedIOException("LivePage.open(" + port + "): " + e.getMessage(), e);
        }
    }

    /** Returns the dashboard's URL. Anyone on this machine who knows it can view and cancel runs. */
    public URI address() {
        return server.address();
    }

    @Override
    public Propagator.Snapshot capture() {
        return recorder.capture();
    }

    @Override
    public OfRun observe(Run run) {
        return isClosed ? NOBODY : recorder.observe(run);
    }

    /** Stops the dashboard. Active runs are not affected. */
    @Override
    public void close() {
        isClosed = true;
        server.close();
    }
}
