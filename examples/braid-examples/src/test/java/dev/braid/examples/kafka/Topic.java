package dev.braid.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A transactional topic on a real broker, and a consumer group with the same name. */
final class Topic implements AutoCloseable {

    static final int POLL_SIZE = 25;
    static final int PARTITIONS = 4;

    final Ledger ledger = new Ledger(this::committed);
    final String name;

    private final KafkaBroker broker;
    private final Admin admin;
    private final Producer<byte[], String> producer;

    /** Written by the thread that adds a partition, and read by consumers that check their lag. */
    private volatile int partitions = PARTITIONS;

    Topic(KafkaBroker broker, String name) throws Exception {
        this.broker = broker;
        this.admin = broker.admin();
        this.name = name;
        admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1))).all().get();
        Map<String, Object> config = broker.clientConfig();
        config.putAll(Map.of("transactional.id", name, "max.block.ms", KafkaBroker.NEVER, "transaction.timeout.ms", KafkaBroker.NEVER));
        producer = new KafkaProducer<>(config, new ByteArraySerializer(), new StringSerializer());
        producer.initTransactions();
    }

    /** Commits records with the values "0", "1" and so on. Each partition has two keys, and every fifth record has none. */
    void send(int count) throws Exception {
        producer.beginTransaction();
        List<byte[]> keys = new ArrayList<>();
        List<Future<RecordMetadata>> receipts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(i % 5 == 4 ? null : ("key " + i % (2 * PARTITIONS)).getBytes(UTF_8));
            receipts.add(producer.send(new ProducerRecord<>(name, i % PARTITIONS, keys.get(i), String.valueOf(i))));
        }
        for (int i = 0; i < count; i++) {
            ledger.sent(receipts.get(i).get().partition(), receipts.get(i).get().offset(), keys.get(i));
        }
        producer.commitTransaction();
    }

    /** Commits a record without a key to one partition, which may just have been added. */
    void sendTo(int partition) throws Exception {
        producer.beginTransaction();
        ledger.sent(partition, producer.send(new ProducerRecord<>(name, partition, null, "single")).get().offset(), null);
        producer.commitTransaction();
    }

    /** Commits a record to each partition that a new group must skip under {@code auto.offset.reset=latest}. */
    void sendHistory() throws Exception {
        producer.beginTransaction();
        for (int i = 0; i < PARTITIONS; i++) {
            producer.send(new ProducerRecord<>(name, i, null, "history")).get();
        }
        producer.commitTransaction();
        while (ends(IsolationLevel.READ_COMMITTED).containsValue(0L)) { // the broker writes the markers after the commit returns
            Thread.sleep(20);
        }
    }

    /** Commits a record from yesterday, which a new group must skip under {@code auto.offset.reset=by_duration:PT1H}. */
    void sendOldTo(int partition) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, partition, Instant.now().minus(Duration.ofDays(1)).toEpochMilli(), null, "old")).get();
        producer.commitTransaction();
    }

    void sendAborted() throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(name, 0, null, "aborted")).get();
        producer.abortTransaction();
    }

    /** Adds a partition, and returns its number. */
    int addPartition() throws ExecutionException, InterruptedException {
        admin.createPartitions(Map.of(name, NewPartitions.increaseTo(PARTITIONS + 1))).all().get();
        partitions = PARTITIONS + 1;
        return PARTITIONS;
    }

    /** Deletes a partition's records before {@code offset}, as retention does. */
    void deleteBefore(int partition, long offset) throws ExecutionException, InterruptedException {
        admin.deleteRecords(Map.of(new TopicPartition(name, partition), RecordsToDelete.beforeOffset(offset))).all().get();
    }

    /** Returns a mutable map that leaves {@code enable.auto.commit} and {@code auto.offset.reset} at Kafka's defaults. */
    Map<String, Object> consumerConfig() {
        Map<String, Object> config = broker.clientConfig();
        config.putAll(Map.of(
                "group.id", name,
                "key.deserializer", ByteArrayDeserializer.class,
                "value.deserializer", StringDeserializer.class,
                "isolation.level", "read_committed",
                "fetch.max.wait.ms", "50",
                "max.poll.records", POLL_SIZE,
                "max.poll.interval.ms", KafkaBroker.NEVER));
        return config;
    }

    boolean hasGroup() throws ExecutionException, InterruptedException {
        return admin.listGroups().all().get().stream().anyMatch(group -> group.groupId().equals(name));
    }

    List<MemberDescription> members() throws ExecutionException, InterruptedException {
        return admin.describeConsumerGroups(List.of(name)).all().get().values().stream()
                .flatMap(group -> group.members().stream())
                .toList();
    }

    long membersWithPartitions() throws ExecutionException, InterruptedException {
        return members().stream().filter(member -> !member.assignment().topicPartitions().isEmpty()).count();
    }

    /** Returns whether the group has committed the end of every partition, including transaction markers and aborted records. */
    boolean hasNoLag() throws ExecutionException, InterruptedException {
        return committed().equals(ends(IsolationLevel.READ_UNCOMMITTED));
    }

    private Map<Integer, Long> ends(IsolationLevel level) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest =
                IntStream.range(0, partitions).boxed().collect(toMap(i -> new TopicPartition(name, i), _ -> OffsetSpec.latest()));
        return admin.listOffsets(latest, new ListOffsetsOptions(level)).all().get().entrySet().stream()
                .collect(toMap(end -> end.getKey().partition(), end -> end.getValue().offset()));
    }

    Map<Integer, Long> committed() throws ExecutionException, InterruptedException {
        return admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .filter(next -> next.getKey().topic().equals(name))
                .collect(toMap(next -> next.getKey().partition(), next -> next.getValue().offset()));
    }

    @Override
    public void close() {
        producer.close();
    }
}
