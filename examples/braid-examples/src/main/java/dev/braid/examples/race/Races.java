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
 * Ten races over HTTP. When a race returns, all racers have finished, and the losers have released their connections. The client closes
 * these on its own threads, so the servers may notice it a moment later.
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

    /** Makes two calls and returns the first answer. */
    public String twoCalls(URI a, URI b) throws IOException, InterruptedException {
        return racing.race(() -> http.get(a), () -> http.get(b));
    }

    /** Calls several mirrors, some of which may be down; returns the name and the answer of the first that answers. */
    public Map.Entry<String, String> mirrors(Map<String, URI> mirrors) throws IOException, InterruptedException {
        return racing.firstSuccess(mirrors, http::get);
    }

    /**
     * Makes the same call many times at once and returns the first answer. The client closes thousands of connections one after the other,
     * which takes seconds. The longer grace period keeps the losers from being reported as stuck meanwhile.
     */
    public String manyRacers(URI uri, int racers) throws IOException, InterruptedException {
        return racing.withGrace(ofMinutes(1)).firstSuccess(Collections.nCopies(racers, uri), http::get);
    }

    /** Makes two calls, the second with its own timeout, which a nested run enforces. */
    public String withOwnTimeout(URI patient, URI hasty) throws IOException, InterruptedException {
        FanOut alone = racing.withTaskTimeout(ofSeconds(1));
        return racing.race(() -> http.get(patient), () -> alone.call(() -> http.get(hasty)));
    }

    /** Makes two calls and returns the first answer with content. A racer loses by throwing. */
    public String nonEmpty(URI a, URI b) throws IOException, InterruptedException {
        return racing.firstSuccess(List.of(a, b), uri -> {
            String content = http.get(uri);
            if (content.isEmpty()) {
                throw new FileNotFoundException(uri + " has no content");
            }
            return content;
        });
    }

    /** Makes a call, and repeats it if there is no answer after three seconds. */
    public String hedged(URI uri) throws IOException, InterruptedException {
        return racing.withHedge(Hedge.after(ofSeconds(3))).call(() -> http.get(uri));
    }

    /** Races two calls that each open a resource at their server. When this returns, the loser has released its resource as well. */
    public String leased(URI a, URI b) throws IOException, InterruptedException {
        return racing.race(() -> Lease.use(http, a), () -> Lease.use(http, b));
    }

    /** Makes several calls and joins the first {@code wanted} good answers, as completed. */
    public String firstAnswers(List<URI> uris, int wanted) throws IOException, InterruptedException {
        return String.join("", racing.quorum(wanted, uris, http::get));
    }

    /**
     * Races a call against a racer that only computes, while another task reports the load of this process.
     *
     * @param burner the computing racer, such as {@link Burner#burn}
     * @param loads the address for the reports
     * @param pause before each measurement
     */
    String againstComputation(URI uri, TaskCallable<String, RuntimeException> burner, URI loads, Duration pause)
            throws IOException, InterruptedException {
        return racing.all(
                () -> racing.race(() -> http.get(uri), burner::call),
                () -> LoadMeter.report(http, loads, pause),
                (answer, _) -> answer);
    }

    /**
     * Runs a race of races. An inner race in which all racers fail has failed itself, with all their exceptions, and loses the outer race.
     */
    public String nested(List<List<URI>> groups) throws IOException, InterruptedException {
        return racing.firstSuccess(groups, group -> racing.firstSuccess(group, http::get));
    }
}
