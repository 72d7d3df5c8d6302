package dev.braid.examples.kafka;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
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
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;

/** A Kafka poll loop that handles different keys concurrently, each key in order, and every record at least once. */
public final class KafkaLoop {

    /** Limits each request at startup, so that the loop checks {@code stopping} during an outage. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(3);

    private KafkaLoop() {}

    /**
     * Handles records until {@code stopping} returns true or something fails. A poll is committed only if all of its records succeeded, so
     * the next consumer receives the whole of a failed poll again. Records without a key are independent of each other. Keys must be byte
     * arrays or implement {@code equals}, and the handler must not modify them.
     *
     * <p>Auto-commit is always off, because it would commit a failed poll. {@code auto.offset.reset=latest} applies only to a topic for
     * which the group has no offsets. Otherwise, the loop uses {@code earliest}, so that it does not skip an added partition's records.
     * With {@code by_duration}, a partition that has no recent record starts at its end.
     *
     * <p>If a rebalance, an eviction or an outage prevents a commit, the loop logs a warning and polls again. It also waits out an outage
     * at startup.
     *
     * @param config the consumer's settings, as a map or {@code Properties}. Choose {@code max.poll.records} so that a poll finishes within
     *     {@code max.poll.interval.ms}
     * @param newConsumer creates the consumer from the settings that it is given, as {@code KafkaConsumer::new} does
     * @param stopping checked between polls. To abandon the poll in progress, cancel the context instead
     * @param handler handles one record. For retries and timeouts, make a nested call with its own policy
     * @throws X the handler's first failure, with a suppressed exception that names the record's topic, partition and offset
     */
    public static <K, V, X extends Exception> void run(
            Map<?, ?> config, Function<Map<String, Object>, Consumer<K, V>> newConsumer, List<String> topics,
            BooleanSupplier stopping, TaskConsumer<ConsumerRecord<K, V>, X> handler) throws X, InterruptedException {
        Map<String, Object> settings = new AbstractConfig(new ConfigDef(), config, false).originals(); // keeps the defaults of Properties
        String reset = Objects.toString(settings.get("auto.offset.reset"), "latest").trim();
        settings.put("auto.offset.reset", reset.equals("latest") ? "earliest" : reset);
        settings.put("enable.auto.commit", false);
        Consumer<K, V> consumer = newConsumer.apply(settings);
        // An interrupted consumer may not leave its group, and its partitions would then be idle until its session timed out.
        try (Cleanup _ = () -> Context.runUnchecked(() -> Context.shielded().run(consumer::close))) {
            var committer = new Committer(consumer, reset);
            while (!committer.subscribe(topics)) {
                Context.current().throwIfCancelled();
                if (stopping.getAsBoolean()) {
                    return;
                }
            }
            FanOut perKey = FanOut.limit(8).withOrderPer((ConsumerRecord<K, V> r) -> switch (r.key()) {
                case null -> new Object(); // records without a key have no order, so each gets a key of its own
                case byte[] bytes -> ByteBuffer.wrap(bytes);
                case Object key -> key;
            }).withTaskNames((ConsumerRecord<K, V> r) -> "%.60s-%s@%s".formatted(r.topic(), r.partition(), r.offset()));
            while (!stopping.getAsBoolean()) {
                List<ConsumerRecord<K, V>> records = new ArrayList<>();
                consumer.poll(Duration.ofSeconds(1)).forEach(records::add);
                perKey.forEach(records, record -> handle(record, handler));
                committer.commit(); // even an empty poll can pass transaction markers
            }
        }
    }

    /** Names the record in full, because Braid's messages show only 80 characters of a task's name. */
    private static <K, V, X extends Exception> void handle(ConsumerRecord<K, V> record, TaskConsumer<ConsumerRecord<K, V>, X> handler)
            throws X, InterruptedException {
        try {
            handler.accept(record);
        } catch (Throwable e) {
            e.addSuppressed(new Exception("while handling %s-%s@%s".formatted(record.topic(), record.partition(), record.offset())));
            throw e;
        }
    }

    /**
     * Commits the consumer's positions, and pauses each newly assigned partition until that has succeeded. Otherwise, the next consumer
     * would find no offset, and start at a later end. {@code starts} is fixed in advance, so that repeating a commit skips nothing.
     */
    private static final class Committer implements ConsumerRebalanceListener {

        private final Consumer<?, ?> consumer;
        private final String reset;
        private final Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        private final Set<TopicPartition> paused = new HashSet<>();

        Committer(Consumer<?, ?> consumer, String reset) {
            this.consumer = consumer;
            this.reset = reset;
        }

        /** Commits the starts together, so that no partition looks newly added, and subscribes. Returns false during an outage. */
        boolean subscribe(List<String> topics) {
            if (reset.equals("none")) {
                consumer.subscribe(topics); // poll throws if a partition has no offset
                return true;
            }
            try {
                starts.clear();
                topics.forEach(this::findStarts);
            } catch (RetriableException e) {
                warn("Could not read the offsets; retrying", e);
                return false;
            }
            try {
                consumer.commitSync(starts, STARTUP_TIMEOUT);
            } catch (CommitFailedException | RebalanceInProgressException | RetriableException _) {
                // If the group already has members, only a member may commit. In any case, commit() tries again after the assignment.
            }
            consumer.subscribe(topics, this);
            return true;
        }

        private void findStarts(String topic) {
            Set<TopicPartition> partitions = consumer.partitionsFor(topic, STARTUP_TIMEOUT).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .collect(toSet());
            Map<TopicPartition, Long> offsets = new HashMap<>(consumer.endOffsets(toReset(partitions), STARTUP_TIMEOUT));
            if (reset.startsWith("by_duration:")) {
                long since = Instant.now().minus(Duration.parse(reset.substring("by_duration:".length()))).toEpochMilli();
                var recent = consumer.offsetsForTimes(offsets.keySet().stream().collect(toMap(p -> p, _ -> since)), STARTUP_TIMEOUT);
                offsets.replaceAll((partition, end) -> recent.get(partition) == null ? end : recent.get(partition).offset());
            }
            offsets.keySet().retainAll(toReset(partitions)); // another member may have committed an earlier start in the meantime
            offsets.forEach((partition, offset) -> starts.put(partition, new OffsetAndMetadata(offset)));
        }

        /** Returns the partitions of a topic that start at a point in time, instead of at their offset or their beginning. */
        private Set<TopicPartition> toReset(Set<TopicPartition> partitions) {
            var committed = consumer.committed(partitions, STARTUP_TIMEOUT);
            Set<TopicPartition> missing = partitions.stream().filter(partition -> committed.get(partition) == null).collect(toSet());
            return reset.startsWith("by_duration:") || (reset.equals("latest") && missing.equals(partitions)) ? missing : Set.of();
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
                        // Asking for the position could block all partitions. If offset 0 has been deleted, Kafka resets the position.
                        consumer.seek(partition, starts.getOrDefault(partition, new OffsetAndMetadata(0)));
                    }
                }
                consumer.commitSync();
                consumer.resume(paused);
                paused.clear();
            } catch (CommitFailedException | RebalanceInProgressException | RetriableException e) {
                warn("Could not commit; records may be delivered again", e);
            }
        }

        private static void warn(String message, Exception e) {
            System.getLogger(KafkaLoop.class.getName()).log(Level.WARNING, message, e);
        }
    }

    /** Unlike a {@code finally} block, try-with-resources does not let a failed cleanup hide the handler's failure. */
    private interface Cleanup extends AutoCloseable {

        @Override
        void close();
    }
}
