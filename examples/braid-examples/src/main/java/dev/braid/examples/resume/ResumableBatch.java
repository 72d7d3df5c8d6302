package dev.braid.examples.resume;

import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sends a batch of requests to a paid service, and skips any request whose response was stored by an earlier run.
 *
 * <p>Completed requests are filtered out before the fan-out, so they use no permits or tokens. Requests that were in flight during a crash
 * are sent again, and the concurrency limit bounds their number.
 */
public final class ResumableBatch {

    private final ResponseStore store;
    private final TaskFunction<String, String, IOException> service;

    /**
     * Creates a batch that stores the responses from {@code service}.
     *
     * @param directory returns the directory for the current tenant's responses
     */
    public ResumableBatch(Supplier<Path> directory, TaskFunction<String, String, IOException> service) {
        this.store = new ResponseStore(directory);
        this.service = service;
    }

    /** Returns the responses in input order. The first failure stops the batch; call this method again to resume it. */
    public List<String> responses(List<String> requests) throws IOException, InterruptedException {
        store.createDirectory();
        List<String> missing = requests.stream().distinct().filter(request -> !store.contains(request)).toList();
        FanOut.limit(8).withTaskTimeout(ofSeconds(30)).forEach(missing, request -> {
            String response = service.apply(request);
            Context.shielded().run(() -> store.put(request, response));
        });
        return FanOut.limit(8).map(requests, store::get);
    }
}
