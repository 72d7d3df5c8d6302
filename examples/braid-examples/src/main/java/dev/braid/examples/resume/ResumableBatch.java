package dev.braid.examples.resume;

import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Sends only those requests to a paid service whose answers no earlier run has stored. */
public final class ResumableBatch {

    private static final FanOut CALLS = FanOut.limit(8).withTaskTimeout(ofSeconds(30));

    private final AnswerStore store;
    private final TaskFunction<String, String, IOException> service;

    /** Creates a batch that keeps the answers of {@code service} in {@code directory}. */
    public ResumableBatch(Path directory, TaskFunction<String, String, IOException> service) throws IOException {
        this.store = new AnswerStore(directory);
        this.service = service;
    }

    /** Returns the answers in input order. The first failure stops the batch; call this again to resume it. */
    public List<String> answers(List<String> requests) throws IOException, InterruptedException {
        List<String> missing = requests.stream().distinct().filter(request -> !store.contains(request)).toList();
        CALLS.forEach(missing, request -> {
            String answer = service.apply(request);
            Context.shielded().run(() -> store.put(request, answer));
        });
        return FanOut.limit(8).map(requests, store::get);
    }
}
