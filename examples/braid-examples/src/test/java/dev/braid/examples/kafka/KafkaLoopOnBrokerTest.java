package dev.braid.examples.kafka;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.examples.StoppedClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the loop against a real broker. The {@link Ledger} checks every record. */
class KafkaLoopOnBrokerTest {

    private static final int RECORDS = 120;
    private static final FanOut ONE_HOUR = FanOut.unlimited().withTimeout(ofHours(1));

    /** The value of a record that is too late in its partition to be in the first poll. */
    private static final String BAD = "106";

    enum Protocol {
        CLASSIC, CLASSIC_COOPERATIVE, CONSUMER;

        Map<String, String> settings() {
            Map<String, String> classic = new HashMap<>(
                    Map.of("group.protocol", "classic", "heartbeat.interval.ms", "100", "session.timeout.ms", KafkaBroker.NEVER));
            if (this == CLASSIC_COOPERATIVE) {
                classic.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
            }
            return this == CONSUMER ? Map.of("group.protocol", "consumer") : classic;
        }
    }

    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static KafkaBroker broker;

    private Topic topic;

    @BeforeAll
    static void startBroker(@TempDir Path directory) throws Exception {
        broker = new KafkaBroker(directory);
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @BeforeEach
    void fillTopic() throws Exception {
        topic = new Topic(broker, "orders-" + TOPICS.incrementAndGet());
        topic.send(RECORDS);
    }

    @AfterEach
    void closeTopic() {
        topic.close();
    }

    @ParameterizedTest
    @EnumSource
    void every_record_is_handled_once_and_transactions_leave_no_lag(Protocol protocol) throws Exception {
        topic.sendAborted();

        consume(protocol, topic::hasNoLag, _ -> {});

        topic.ledger.assertComplete();
        assertThat(topic.ledger.replays()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void a_handlers_failure_is_thrown_and_the_next_consumer_replays_its_poll(Protocol protocol) throws Exception {
        var failure = new IOException("service unavailable");

        assertThatThrownBy(() -> consume(protocol, topic::hasNoLag, record -> {
            if (record.value().equals(BAD)) {
                throw failure;
            }
        })).isSameAs(failure);

        assertNextConsumerCompletes(protocol);
    }

    /** Without a committed offset, Kafka's default of {@code auto.offset.reset=latest} would make the next consumer skip the poll. */
    @ParameterizedTest
    @EnumSource
    void a_new_group_whose_first_poll_fails_commits_the_start_of_that_poll(Protocol protocol) throws Exception {
        Set<Integer> partitions = ConcurrentHashMap.newKeySet();

        assertThatThrownBy(() -> consume(protocol, () -> false, record -> {
            partitions.add(record.partition());
            throw new IOException("wrong password");
        })).hasMessage("wrong password");

        assertThat(topic.committed()).containsKeys(partitions.toArray(Integer[]::new)).values().containsOnly(0L);
    }

    @ParameterizedTest
    @EnumSource
    void a_wakeup_does_not_hide_a_handlers_failure(Protocol protocol) throws Exception {
        var failure = new IOException("disk full");
        Consumer<byte[], String> consumer = topic.subscribe(protocol.settings());

        assertThatThrownBy(() -> KafkaLoop.run(consumer, () -> false, topic.ledger.recording(_ -> {
            consumer.wakeup();
            throw failure;
        }))).isSameAs(failure);

        topic.ledger.assertConsistent();
    }

    @ParameterizedTest
    @EnumSource
    void a_deadline_is_thrown_and_the_next_consumer_replays_the_unfinished_poll(Protocol protocol) throws Exception {
        var clock = new StoppedClock();

        assertThatThrownBy(() -> clock.run(() -> ONE_HOUR.run(() -> consume(protocol, topic::hasNoLag, record -> {
            if (record.value().equals(BAD)) {
                clock.advance(ofHours(1));
                new CountDownLatch(1).await();
            }
        })))).isInstanceOf(DeadlineExceededException.class);

        assertNextConsumerCompletes(protocol);
    }

    @ParameterizedTest
    @EnumSource
    void a_consumer_that_is_cancelled_between_polls_leaves_its_group(Protocol protocol) throws Exception {
        var clock = new StoppedClock();

        assertThatThrownBy(() -> clock.run(() -> ONE_HOUR.run(() -> consume(protocol, () -> {
            if (topic.hasNoLag()) {
                clock.advance(ofHours(1));
            }
            return false;
        }, _ -> {})))).isInstanceOf(DeadlineExceededException.class);

        assertThat(topic.members()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_second_consumer_that_joins_during_a_poll_shares_the_work(Protocol protocol) throws Exception {
        var stopping = new AtomicBoolean();
        var secondHandled = new AtomicInteger();
        var second = new FutureTask<>(() -> consume(protocol, stopping::get, _ -> secondHandled.incrementAndGet()));
        var first = new FutureTask<>(() -> consume(protocol, stopping::get, joiningAtBadRecord(second, _ -> {})));
        Thread.ofPlatform().start(first);
        try {
            await(() -> first.isDone() || second.isDone() || (topic.hasNoLag() && topic.membersWithPartitions() == 2));
            topic.send(RECORDS);
            await(() -> first.isDone() || second.isDone() || topic.hasNoLag());
        } finally {
            stopping.set(true);
        }
        first.get();
        second.get();

        topic.ledger.assertComplete();
        assertThat(secondHandled).hasPositiveValue();
    }

    @ParameterizedTest
    @EnumSource
    void a_failure_during_a_rebalance_is_thrown_and_the_second_consumer_takes_over(Protocol protocol) throws Exception {
        var failure = new IOException("service unavailable");
        var second = new FutureTask<>(() -> consume(protocol, topic::hasNoLag, _ -> {}));

        assertThatThrownBy(() -> consume(protocol, topic::hasNoLag, joiningAtBadRecord(second, _ -> {
            throw failure;
        }))).isSameAs(failure);

        second.get();
        topic.ledger.assertComplete();
    }

    /** Returns a handler that starts {@code consumer} at the bad record, waits until the broker knows it, and then calls {@code rest}. */
    private TaskConsumer<ConsumerRecord<byte[], String>, Exception> joiningAtBadRecord(
            Runnable consumer, TaskConsumer<ConsumerRecord<byte[], String>, Exception> rest) {
        return record -> {
            if (record.value().equals(BAD)) {
                Thread.ofPlatform().start(consumer);
                await(() -> topic.members().size() == 2);
                rest.accept(record);
            }
        };
    }

    private void assertNextConsumerCompletes(Protocol protocol) throws Exception {
        topic.ledger.assertConsistent();
        assertThat(topic.members()).isEmpty();

        consume(protocol, topic::hasNoLag, _ -> {});

        topic.ledger.assertComplete();
        assertThat(topic.ledger.replays()).isLessThan(Topic.POLL_SIZE);
    }

    private Void consume(Protocol protocol, Callable<Boolean> stopping, TaskConsumer<ConsumerRecord<byte[], String>, Exception> work)
            throws Exception {
        KafkaLoop.run(topic.subscribe(protocol.settings()), () -> {
            try {
                return stopping.call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }, topic.ledger.recording(work));
        return null;
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }
}
