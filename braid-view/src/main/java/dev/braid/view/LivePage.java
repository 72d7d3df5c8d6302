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
 * An observer that shows its runs in a browser while they are in progress: the page of a {@link Report}, which grows, and has a button that
 * cancels a run after a question.
 *
 * <pre>{@code
 * LivePage page = LivePage.open();
 * System.err.println(page.address());
 * CRAWL.withObserver(page).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <p>Only browsers on this machine can open it, and only with the whole address, which contains a secret. Browsers may come late, be slow, or
 * leave: no run waits for them. Runs that ended long ago are forgotten when there are many. The page ends with the program, or when this is
 * closed.
 *
 * <p>One object serves any number of policies.
 */
public final class LivePage implements Observer, AutoCloseable {

    /** Why a run was cancelled. */
    static final String CAUSE = "cancelled from the live dashboard";

    private static final OfRun NOBODY = new OfRun() {};
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final PageServer server;
    private final Recorder recorder;

    /** Written by the closing thread; later runs are not recorded. */
    private volatile boolean isClosed;

    private LivePage(PageServer server, Recorder recorder) {
        this.server = server;
        this.recorder = recorder;
    }

    /** Opens a page at any free port. */
    public static LivePage open() {
        return open(0);
    }

    /**
     * Opens a page at a port of this machine.
     *
     * @throws UncheckedIOException if the port cannot be used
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

    /** Returns the address of the page. Whoever knows it can see the runs and cancel them. */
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

    /** Closes the page. Runs go on. */
    @Override
    public void close() {
        isClosed = true;
        server.close();
    }
}
