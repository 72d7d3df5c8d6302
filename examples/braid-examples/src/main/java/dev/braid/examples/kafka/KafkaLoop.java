package dev.braid.examples.kafka;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;

/** A Kafka poll loop that handles different keys concurrently, each key in order, and every record at least once. */
public final class KafkaLoop {

    private KafkaLoop() {}

    /**
     * Handles records until {@code stopping} returns true or something fails. A poll is committed only if all of its records succeeded, so
     * the next consumer receives the whole of a failed poll again. Records without a key are independent of each other. Keys must be byte
     * arrays or implement {@code equals}, and the handler must not modify them.
     *
     * <p>Auto-commit is always off, because it would commit a failed poll. {@code auto.offset.reset=latest} applies only to a topic for
     * which the group has no offsets. Otherwise, the loop uses {@code earliest}, so that it does not skip an added partition's records.
     *
     * @param config the consumer's settings. Choose {@code max.poll.records} so that a poll finishes within {@code max.poll.interval.ms}
     * @param newConsumer creates the consumer from the settings that it is given, as {@code KafkaConsumer::new} does
     * @param stopping checked between polls. To abandon the poll in progress, cancel the context instead
     * @param handler handles one record. For retries and timeouts, make a nested call with its own policy
     * @throws X the handler's first failure
     */
    public static <K, V, X extends Exception> void run(
            Map<String, ?> config, Function<Map<String, Object>, Consumer<K, V>> newConsumer, List<String> topics,
            BooleanSupplier stopping, TaskConsumer<ConsumerRecord<K, V>, X> handler) throws X, InterruptedException {
        Map<String, Object> settings = new HashMap<>(config);
        settings.put("enable.auto.commit", false);
        settings.putIfAbsent("auto.offset.reset", "latest");
        boolean latest = settings.replace("auto.offset.reset", "latest", "earliest");
        Consumer<K, V> consumer = newConsumer.apply(settings);
        // An interrupted consumer may not leave its group, and its partitions would then be idle until its session timed out.
        try (Cleanup _ = () -> Context.runUnchecked(() -> Context.shielded().run(consumer::close))) {
            var committer = new Committer(consumer, latest ? startAtEnds(topics, consumer) : Map.of());
            consumer.subscribe(topics, committer);
            FanOut perKey = FanOut.limit(8).withLimitPer((ConsumerRecord<K, V> r) -> switch (r.key()) {
                case null -> new Object(); // records without a key have no order, so each gets a key of its own
                case byte[] bytes -> ByteBuffer.wrap(bytes);
                case Object key -> key;
            }, 1).withTaskNames((ConsumerRecord<K, V> r) -> "%.60s-%s@%s".formatted(r.topic(), r.partition(), r.offset()));
            while (!stopping.getAsBoolean()) {
                List<ConsumerRecord<K, V>> records = new ArrayList<>();
                consumer.poll(Duration.ofSeconds(1)).forEach(records::add);
                perKey.forEach(records, handler);
                committer.commit(); // even an empty poll can pass transaction markers
            }
        }
    }

    /** Returns the ends of the topics that have no offsets, and commits them together, so that no partition looks newly added. */
    private static Map<TopicPartition, OffsetAndMetadata> startAtEnds(List<String> topics, Consumer<?, ?> consumer) {
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        for (String topic : topics) {
            Set<TopicPartition> partitions = new HashSet<>();
            consumer.partitionsFor(topic).forEach(info -> partitions.add(new TopicPartition(topic, info.partition())));
            if (consumer.committed(partitions).values().stream().allMatch(Objects::isNull)) {
                consumer.endOffsets(partitions).forEach((partition, end) -> ends.put(partition, new OffsetAndMetadata(end)));
            }
        }
        try {
            consumer.commitSync(ends);
        } catch (CommitFailedException | RebalanceInProgressException _) {
            // The group already has members, so only a member may commit. The Committer does that when it gets a partition.
        }
        return ends;
    }

    /**
     * Commits the consumer's positions, and pauses each newly assigned partition until that has succeeded. Otherwise, the next consumer
     * would find no offset, and start at a later end. {@code starts} is fixed in advance, so that repeating a commit skips nothing.
     */
    private static final class Committer implements ConsumerRebalanceListener {

        private final Consumer<?, ?> consumer;
        private final Map<TopicPartition, OffsetAndMetadata> starts;
        private final Set<TopicPartition> paused = new HashSet<>();

        Committer(Consumer<?, ?> consumer, Map<TopicPartition, OffsetAndMetadata> starts) {
            this.consumer = consumer;
            this.starts = starts;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            consumer.pause(partitions);
            paused.addAll(partitions);
            commit();
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(paused::remove); // must not commit, because closing the consumer after a failure calls this method
        }

        /** Call this method only when every record that was polled has been handled. */
        void commit() {
            try {
                var committed = consumer.committed(paused);
                for (TopicPartition partition : paused) {
                    if (committed.get(partition) == null) {
                        long position = consumer.position(partition); // waits for the reset, or commitSync would omit the partition
                        consumer.seek(partition, starts.getOrDefault(partition, new OffsetAndMetadata(position)));
                    }
                }
                consumer.commitSync();
                consumer.resume(paused);
                paused.clear();
            } catch (CommitFailedException | RebalanceInProgressException | RetriableException e) {
                System.getLogger(KafkaLoop.class.getName()).log(Level.WARNING, "Could not commit; records may be delivered again", e);
            }
        }
    }

    /** Unlike a {@code finally} block, try-with-resources does not let a failed cleanup hide the handler's failure. */
    private interface Cleanup extends AutoCloseable {

        @Override
        void close();
    }
}
