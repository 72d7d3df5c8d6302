package dev.braid.examples.race;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.TaskCallable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Ten ways to race HTTP calls. When a race returns, all racers have finished, and the losers have released their connections. The HTTP
 * client closes those connections asynchronously, so a server may see the disconnect slightly later.
 *
 * <p>With {@code java.net.http} on JDK 25, keep the following in mind:
 * <ul>
 * <li>Cancellation aborts both {@code Context.await(client.sendAsync(…))} and, through the interrupt, {@code send}. In contrast, {@code
 *     sendAsync(…).join()} ignores interrupts, and {@code sendAsync(…).get()} leaves the request running.
 * <li>A refused connection throws a {@code ConnectException} with no message, so add the address yourself. The client tries twice unless
 *     you set {@code -Djdk.httpclient.disableRetryConnect}.
 * <li>One client can handle 10,000 connections, using about 115 MB of heap, 60 to 150 platform threads, and a file descriptor per
 *     connection. See {@link #manyRacers}.
 * <li>{@code HttpRequest.Builder.timeout} covers only the headers. Use a task timeout to abort a stalled body.
 * </ul>
 */
public final class Races {

    private final Http http;
    private final FanOut racing;

    /** Creates races that use {@code client}, which may be shared. */
    public Races(HttpClient client) {
        this(client, FanOut.unlimited().withName("race"));
    }

    Races(HttpClient client, FanOut racing) {
        this.http = new Http(client);
        this.racing = racing;
    }

    /** Races two calls and returns the first successful response. */
    public String twoCalls(URI a, URI b) throws IOException, InterruptedException {
        return racing.race(() -> http.get(a), () -> http.get(b));
    }

    /** Races several mirrors, some of which may be down, and returns the winner's name and response. */
    public Map.Entry<String, String> mirrors(Map<String, URI> mirrors) throws IOException, InterruptedException {
        return racing.firstSuccess(mirrors, http::get);
    }

    /**
     * Races many identical calls and returns the first successful response. The client closes connections sequentially, which takes seconds
     * if there are thousands. The longer grace period prevents Braid from reporting the losers as stuck in the meantime.
     */
    public String manyRacers(URI uri, int racers) throws IOException, InterruptedException {
        return racing.withGrace(ofMinutes(1)).firstSuccess(Collections.nCopies(racers, uri), http::get);
    }

    /** Races two calls. A nested run gives the second call its own timeout. */
    public String withOwnTimeout(URI patient, URI hasty) throws IOException, InterruptedException {
        FanOut alone = racing.withTaskTimeout(ofSeconds(1));
        return racing.race(() -> http.get(patient), () -> alone.call(() -> http.get(hasty)));
    }

    /** Races two calls and returns the first non-empty response. A racer that gets an empty response throws, and so loses the race. */
    public String nonEmpty(URI a, URI b) throws IOException, InterruptedException {
        return racing.firstSuccess(List.of(a, b), uri -> {
            String content = http.get(uri);
            if (content.isEmpty()) {
                throw new FileNotFoundException(uri + " has no content");
            }
            return content;
        });
    }

    /** Makes a call, and hedges it with a second call if there is no response within three seconds. */
    public String hedged(URI uri) throws IOException, InterruptedException {
        return racing.withHedge(Hedge.after(ofSeconds(3))).call(() -> http.get(uri));
    }

    /** Races two calls that each open a server-side resource. Both resources have been released by the time this method returns. */
    public String leased(URI a, URI b) throws IOException, InterruptedException {
        return racing.race(() -> Lease.use(http, a), () -> Lease.use(http, b));
    }

    /** Races several calls and concatenates the first {@code wanted} successful responses, in completion order. */
    public String firstResponses(List<URI> uris, int wanted) throws IOException, InterruptedException {
        return String.join("", racing.quorum(wanted, uris, http::get));
    }

    /**
     * Races an HTTP call against a CPU-bound task, while another task reports the CPU load of this process.
     *
     * @param burner the CPU-bound task, such as {@link Burner#burn}
     * @param loads the URI that receives the load reports
     * @param pause the delay before each measurement
     */
    String againstComputation(URI uri, TaskCallable<String, RuntimeException> burner, URI loads, Duration pause)
            throws IOException, InterruptedException {
        return racing.all(
                () -> racing.race(() -> http.get(uri), burner::call),
                () -> LoadMeter.report(http, loads, pause),
                (result, _) -> result);
    }

    /** Races several inner races. If all racers in an inner race fail, that race fails with their exceptions and loses the outer race. */
    public String nested(List<List<URI>> groups) throws IOException, InterruptedException {
        return racing.firstSuccess(groups, group -> racing.firstSuccess(group, http::get));
    }
}
