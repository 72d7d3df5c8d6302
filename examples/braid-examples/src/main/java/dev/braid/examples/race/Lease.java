package dev.braid.examples.race;

import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.URI;

/** A resource at a server that is opened, used, and must be released. */
final class Lease {

    private static final FanOut CALL = FanOut.limit(1).withName("lease");

    private Lease() {}

    /**
     * Opens a resource at {@code server}, uses it, and releases it, even if the caller is cancelled.
     *
     * <p>Cancellation ends the use, but not the release, which runs in a shield. It does not end the opening either: the server may have
     * opened the resource already, and without its answer the id to release would be unknown. All of this is part of the task, so a race
     * returns only after its losers have released their resources.
     */
    static String use(Http http, URI server) throws IOException, InterruptedException {
        String id = shielded(http, server.resolve("open"));
        try {
            return http.get(server.resolve("use?id=" + id));
        } finally {
            shielded(http, server.resolve("release?id=" + id));
        }
    }

    /**
     * Makes a call that cancellation does not end, and that takes at most 30 seconds. The time-out of a shield does not interrupt its
     * block, only the tasks of runs in the block, so the call is such a task. (The time-out of a request would cover only the headers.)
     */
    private static String shielded(Http http, URI uri) throws IOException, InterruptedException {
        return Context.shielded(ofSeconds(30)).call(() -> CALL.call(() -> http.get(uri)));
    }
}
