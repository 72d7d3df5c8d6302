package dev.braid.examples.race;

import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.URI;

/** Uses a server-side resource that must be released afterward. */
final class Lease {

    private Lease() {}

    /**
     * Opens a resource on {@code server}, uses it, and releases it. The resource is released even if the caller is cancelled.
     *
     * <p>Cancellation aborts only the "use" request. The "open" and "release" requests are shielded. Opening needs the shield because the
     * server may already have opened the resource, and only its response contains the ID to release. All three requests are part of the
     * task, so a race returns only after its losers have released their resources.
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
     * Sends a request that is shielded from cancellation and times out after 30 seconds. A shield's timeout interrupts only the tasks
     * started inside the shield, not the shielded block itself, so the request runs as a task. An HTTP request timeout is not enough,
     * because it covers only the response headers.
     */
    private static String shielded(Http http, URI uri) throws IOException, InterruptedException {
        return Context.shielded(ofSeconds(30)).call(() -> FanOut.unlimited().withName("lease").call(() -> http.get(uri)));
    }
}
