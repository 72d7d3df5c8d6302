package dev.braid.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.TaskConsumer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Records what was sent and handled. Checks that no record is lost, no commit passes an unfinished record, a partition has an offset before
 * its records are handled, and each key stays in order.
 */
final class Ledger {

    private record Position(int partition, long offset) {

        static Position of(ConsumerRecord<?, ?> record) {
            return new Position(record.partition(), record.offset());
        }

        boolean isBelow(Map<Integer, Long> offsets) {
            return offset < offsets.getOrDefault(partition, 0L);
        }
    }

    /** Returns the group's committed offset for each partition. */
    private final Callable<Map<Integer, Long>> committed;

    // Guarded by this
    private final List<Position> sent = new ArrayList<>();
    private final Map<String, List<Position>> sentByKey = new HashMap<>();
    private final List<Position> finished = new ArrayList<>();
    private final Set<String> busyKeys = new HashSet<>();
    private final List<String> violations = new ArrayList<>();

    Ledger(Callable<Map<Integer, Long>> committed) {
        this.committed = committed;
    }

    /** Adds a record that consumers must handle. Call this method in the order of sending, and before the record can be handled. */
    synchronized void sent(int partition, long offset, byte @Nullable [] key) {
        sent.add(new Position(partition, offset));
        if (key != null) {
            sentByKey.computeIfAbsent(new String(key, UTF_8), _ -> new ArrayList<>()).add(sent.getLast());
        }
    }

    /** Returns a handler that calls {@code work}. A record counts as finished only if {@code work} returns. */
    TaskConsumer<ConsumerRecord<byte[], String>, Exception> recording(TaskConsumer<ConsumerRecord<byte[], String>, Exception> work) {
        return record -> {
            String key = record.key() == null ? null : new String(record.key(), UTF_8);
            start(Position.of(record), key, committed.call());
            try {
                work.accept(record);
                finish(Position.of(record), committed.call());
            } finally {
                release(key);
            }
        };
    }

    private synchronized void start(Position record, @Nullable String key, Map<Integer, Long> offsets) {
        if (!offsets.containsKey(record.partition)) {
            violations.add(record + " started before its partition had a committed offset");
        }
        if (!sent.contains(record)) {
            violations.add(record + " should not have been handled");
        }
        if (key == null) {
            return;
        }
        List<Position> sameKey = Objects.requireNonNull(sentByKey.get(key));
        if (!busyKeys.add(key) || !finished.containsAll(sameKey.subList(0, sameKey.indexOf(record)))) {
            violations.add(record + " started before its key's earlier records had finished");
        }
    }

    private synchronized void finish(Position record, Map<Integer, Long> offsets) {
        if (record.isBelow(offsets) && !finished.contains(record)) {
            violations.add(record + " was committed before it had finished");
        }
        finished.add(record);
    }

    private synchronized void release(@Nullable String key) {
        busyKeys.remove(key);
    }

    /** Checks the invariants that hold however a consumer has stopped. */
    void assertConsistent() throws Exception {
        Map<Integer, Long> offsets = committed.call();
        synchronized (this) {
            assertThat(violations).isEmpty();
            assertThat(sent.stream().filter(record -> record.isBelow(offsets))).as("committed records").isSubsetOf(finished);
        }
    }

    /** Also checks that every record has been handled and committed. */
    void assertComplete() throws Exception {
        assertConsistent();
        Map<Integer, Long> offsets = committed.call();
        synchronized (this) {
            assertThat(sent).isNotEmpty().allMatch(record -> record.isBelow(offsets)).hasSameElementsAs(finished);
        }
    }

    /** Returns how many times a record was finished that had been finished before. */
    synchronized int replays() {
        return finished.size() - Set.copyOf(finished).size();
    }
}
