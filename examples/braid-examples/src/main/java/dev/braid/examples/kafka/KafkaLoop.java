package dev.braid.examples.kafka;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;

/** A Kafka poll loop that handles different keys concurrently, each key in order, and every record at least once. */
public final class KafkaLoop {

    private KafkaLoop() {}

    /**
     * Handles records until {@code stopping} returns true or something fails, and then closes the consumer. A poll is committed only if all
     * of its records succeeded, so the next consumer receives the whole of a failed poll again. Records without a key are independent of
     * each other. Keys must be byte arrays or implement {@code equals}, and the handler must not modify them.
     *
     * <p>The consumer is closed because its position is already past the failed poll, so polling again would skip records. For the same
     * reason, nothing else may commit that position: turn off auto-commit, and do not call {@code commitSync()} in a rebalance listener.
     * Either would commit when the consumer closes.
     *
     * <p>Empty polls are committed too, because they can pass transaction markers.
     *
     * @param consumer a subscribed consumer. Choose {@code max.poll.records} so that a poll finishes within {@code max.poll.interval.ms}
     * @param stopping checked between polls. To abandon the poll in progress, cancel the context instead
     * @param handler handles one record. For retries and timeouts, make a nested call with its own policy
     * @throws X the handler's first failure
     */
    public static <K, V, X extends Exception> void run(
            Consumer<K, V> consumer, BooleanSupplier stopping, TaskConsumer<ConsumerRecord<K, V>, X> handler)
            throws X, InterruptedException {
        List<ConsumerRecord<K, V>> records = new ArrayList<>(); // the poll in progress
        try (Cleanup _ = shielded(consumer::close); Cleanup _ = shielded(() -> commitStart(consumer, records))) {
            poll(consumer, stopping, handler, records);
        }
    }

    private static <K, V, X extends Exception> void poll(
            Consumer<K, V> consumer, BooleanSupplier stopping, TaskConsumer<ConsumerRecord<K, V>, X> handler,
            List<ConsumerRecord<K, V>> records) throws X, InterruptedException {
        FanOut perKey = FanOut.limit(8).withLimitPer((ConsumerRecord<K, V> r) -> switch (r.key()) {
            case null -> new Object(); // records without a key have no order, so each gets a key of its own
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            case Object key -> key;
        }, 1).withTaskNames((ConsumerRecord<K, V> r) -> r.topic() + "-" + r.partition() + "@" + r.offset());
        while (!stopping.getAsBoolean()) {
            consumer.poll(Duration.ofSeconds(1)).forEach(records::add);
            perKey.forEach(records, handler);
            records.clear();
            try {
                consumer.commitSync();
            } catch (RebalanceInProgressException | RetriableException _) {
                // The failure is temporary. Either a later commit covers these records, or they are delivered again.
            }
        }
    }

    /** Commits where a failed poll began. If the group has no offset yet, {@code auto.offset.reset=latest} would skip that poll. */
    private static <K, V> void commitStart(Consumer<K, V> consumer, List<ConsumerRecord<K, V>> records) {
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        records.forEach(r -> starts.putIfAbsent(new TopicPartition(r.topic(), r.partition()), new OffsetAndMetadata(r.offset())));
        if (!starts.isEmpty()) {
            consumer.commitSync(starts);
        }
    }

    /** An interrupted consumer may not leave its group, and its partitions would then be idle until its session timed out. */
    private static Cleanup shielded(Runnable action) {
        return () -> Context.runUnchecked(() -> Context.shielded().run(action::run));
    }

    /** Unlike a {@code finally} block, try-with-resources does not let a failed cleanup hide the handler's failure. */
    private interface Cleanup extends AutoCloseable {

        @Override
        void close();
    }
}
