package dev.braid.view;

import dev.braid.CancelledException;
import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.observe.Diagnosis;
import dev.braid.view.internal.live.LineStore;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.page.Page;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * An observer that provides the {@linkplain LivePage live dashboard} for an application to serve from its own web server, behind its own
 * access control.
 *
 * <p>The application must handle three requests. The base path, {@code /runs} in this example, can be anything.
 *
 * <table>
 * <caption>Endpoints</caption>
 * <tr><th>Request</th><th>Response</th></tr>
 * <tr><td>{@code GET /runs}</td><td>{@link #html()}, as {@code text/html}</td></tr>
 * <tr><td>{@code GET /runs/lines?after=57}</td><td>{@link #linesAfter linesAfter(57)}, as {@code text/plain}</td></tr>
 * <tr><td>{@code DELETE /runs/3}</td><td>Empty, after calling {@link #cancel cancel(3)}</td></tr>
 * </table>
 *
 * <p>For a read-only dashboard, answer the {@code DELETE} request with status 405. The dashboard then reports that the server does not
 * allow cancelling runs.
 *
 * <p>{@code braid-spring-boot-starter} provides these endpoints through Spring Boot Actuator.
 */
public final class EmbeddedPage implements Observer {

    private static final Duration INTERVAL = Duration.ofMillis(200);

    private final LineStore lines = new LineStore();
    private final Recorder recorder = Recorder.inBackground(INTERVAL, List.of(RunLog.begin(lines, Duration.ZERO)));

    /** Creates an empty dashboard. */
    public EmbeddedPage() {}

    /** Returns the dashboard's HTML. */
    public String html() {
        return html(Map.of());
    }

    /**
     * Returns the HTML for a dashboard that sends extra headers, such as a CSRF token, when it cancels a run.
     *
     * @param headers the header names and values to send with each cancellation request
     */
    public String html(Map<String, String> headers) {
        return Page.polledHtml(headers);
    }

    /**
     * Returns the events that the dashboard has not yet received, as lines of text.
     *
     * @param number the value of the request's {@code after} parameter, which is 0 in the first request
     */
    public String linesAfter(long number) {
        recorder.update();
        return lines.textAfter(number);
    }

    /** Cancels a run and returns whether it was active. The run's caller receives a {@link CancelledException}. */
    public boolean cancel(long run) {
        return Diagnosis.cancel(run, new CancelledException(LivePage.CAUSE));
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
