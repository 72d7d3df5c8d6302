package dev.braid.examples.pipelines;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Handles messages in parallel and commits their offsets, with one pipeline per poll. A single pipeline that polled in its source and
 * committed in its sink would use the consumer from two threads at once, which a {@code KafkaConsumer} rejects.
 *
 * <p>With Kafka, set {@code enable.auto.commit=false}, and map each {@code TopicPartition} to an {@code OffsetAndMetadata}. Choose
 * {@code max.poll.records} so that one pipeline finishes within {@code max.poll.interval.ms}.
 */
public final class Commits {

    private static final FanOut HANDLING = FanOut.limit(8).withName("handle");

    /** A message and its position in a topic. */
    public record Message(int partition, long offset, String text) {}

    /** A simplified {@code KafkaConsumer}. It is not thread-safe. */
    public interface MessageConsumer {

        /** Returns the messages that follow the previous poll's, whether or not those were committed. */
        Iterable<Message> poll();

        /** Makes the next poll of a partition start at {@code offset}. */
        void seek(int partition, long offset);

        /** Stores, for each given partition, the offset at which a new consumer starts. */
        void commitSync(Map<Integer, Long> nextOffsets);
    }

    private Commits() {}

    /**
     * Polls once, handles the messages, and commits their offsets. Call this method in a loop. Messages are handled concurrently, even
     * within a partition.
     *
     * <p>If a message fails, all earlier messages are still handled and committed, and the failure is thrown, unless the commit throws too.
     * The next call starts with the failed message.
     */
    public static void handleNextPoll(MessageConsumer consumer, TaskConsumer<Message, IOException> handler) throws InterruptedException {
        Iterable<Message> messages = consumer.poll();
        Map<Integer, Long> nextOffsets = new HashMap<>();
        messages.forEach(message -> nextOffsets.putIfAbsent(message.partition(), message.offset()));
        try {
            Pipeline.from(messages.iterator())
                    .parallel(HANDLING, message -> {
                        handler.accept(message);
                        return message;
                    })
                    .outcomes()
                    .map(Outcome::getOrThrow)
                    .forEach(message -> nextOffsets.put(message.partition(), message.offset() + 1));
        } catch (Throwable e) {
            Context.shielded().run(() -> nextOffsets.forEach(consumer::seek)); // or the next poll would skip the failed message
            throw e;
        } finally {
            Context.shielded().run(() -> consumer.commitSync(nextOffsets));
        }
    }
}
