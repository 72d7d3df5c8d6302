package dev.braid.examples.pipelines;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;

/**
 * Handles a partition's messages in parallel, and commits their offsets in order. If a message fails, all earlier messages are still
 * handled and committed, so the next run resumes at the failed message.
 */
public final class Commits {

    private static final FanOut HANDLING = FanOut.limit(8).withName("handle");

    private Commits() {}

    /** A message and its offset in the partition. */
    record Message(long offset, String text) {}

    static void handle(
            Pipeline<Message> messages, TaskConsumer<Message, IOException> handler, TaskConsumer<Long, IOException> commit)
            throws InterruptedException {
        messages.parallel(HANDLING, message -> {
                    handler.accept(message);
                    return message.offset();
                })
                .outcomes()
                .map(Outcome::getOrThrow)
                .forEach(commit);
    }

    /** Handles ten messages and prints each committed offset. */
    public static void main(String[] args) throws InterruptedException {
        Pipeline<Message> messages = Pipeline.range(0, 10).map(offset -> new Message(offset, "message " + offset));
        handle(messages, message -> Thread.sleep(10), offset -> System.out.println("committed " + offset));
    }
}
