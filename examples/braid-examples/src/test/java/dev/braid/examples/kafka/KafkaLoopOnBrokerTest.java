package dev.braid.examples.kafka;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.TaskRunnable;
import dev.braid.examples.StoppedClock;
import dev.braid.fixtures.members.FreeAddresses;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.logging.Logger;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the loop against a real broker, with each group protocol. The {@link Ledger} checks every record. */
@ParameterizedClass
@EnumSource(KafkaLoopOnBrokerTest.Protocol.class)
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

    /** Returns from an empty poll sooner, to shorten the tests, and ignores the startup timeout, which a slow machine could exceed. */
    private static class QuickConsumer extends KafkaConsumer<byte[], String> {

        QuickConsumer(Map<String, Object> settings) {
            super(settings);
        }

        @Override
        public ConsumerRecords<byte[], String> poll(Duration timeout) {
            return super.poll(timeout.dividedBy(10));
        }

        @Override
        public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
            return super.partitionsFor(topic);
        }

        @Override
        public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
            return super.committed(partitions);
        }

        @Override
        public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
            return super.endOffsets(partitions);
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
            super.commitSync(offsets);
        }
    }

    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static KafkaBroker broker;

    private final Protocol protocol;

    private Topic topic;
    private Map<String, Object> config;
    private Function<Map<String, Object>, Consumer<byte[], String>> newConsumer = QuickConsumer::new;

    KafkaLoopOnBrokerTest(Protocol protocol) {
        this.protocol = protocol;
    }

    @BeforeAll
    static void startBroker(@TempDir Path directory) throws Exception {
        broker = new KafkaBroker(directory);
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @BeforeEach
    void createTopic() throws Exception {
        topic = new Topic(broker, "orders-" + TOPICS.incrementAndGet());
        config = topic.consumerConfig();
        config.putAll(protocol.settings());
    }

    @AfterEach
    void closeTopic() {
        topic.close();
    }

    @Test
    void every_record_is_handled_once_and_transactions_leave_no_lag() throws Exception {
        sendBacklog();
        topic.sendAborted();

        consume(topic::hasNoLag, _ -> {});

        topic.ledger.assertComplete();
        assertThat(topic.ledger.replays()).isZero();
    }

    @Test
    void a_handlers_failure_is_thrown_and_the_next_consumer_replays_its_poll() throws Exception {
        sendBacklog();
        var failure = new IOException("service unavailable");

        assertThatThrownBy(() -> consume(topic::hasNoLag, record -> {
            if (record.value().equals(BAD)) {
                throw failure;
            }
        })).isSameAs(failure);

        assertNextConsumerCompletes();
    }

    @Test
    void a_wakeup_does_not_hide_a_handlers_failure() throws Exception {
        sendBacklog();
        var failure = new IOException("disk full");
        List<Consumer<byte[], String>> consumers = new ArrayList<>();
        newConsumer = settings -> {
            consumers.add(new KafkaConsumer<>(settings));
            return consumers.getFirst();
        };

        assertThatThrownBy(() -> consume(() -> false, _ -> {
            consumers.getFirst().wakeup();
            throw failure;
        })).isSameAs(failure);

        topic.ledger.assertConsistent();
    }

    @Test
    void a_deadline_is_thrown_and_the_next_consumer_replays_the_unfinished_poll() throws Exception {
        sendBacklog();
        var clock = new StoppedClock();

        assertThatThrownBy(() -> clock.run(() -> ONE_HOUR.run(() -> consume(topic::hasNoLag, record -> {
            if (record.value().equals(BAD)) {
                clock.advance(ofHours(1));
                new CountDownLatch(1).await();
            }
        })))).isInstanceOf(DeadlineExceededException.class);

        assertNextConsumerCompletes();
    }

    @Test
    void a_consumer_that_is_cancelled_between_polls_leaves_its_group() throws Exception {
        sendBacklog();
        var clock = new StoppedClock();

        assertThatThrownBy(() -> clock.run(() -> ONE_HOUR.run(() -> consume(() -> {
            if (topic.hasNoLag()) {
                clock.advance(ofHours(1));
            }
            return false;
        }, _ -> {})))).isInstanceOf(DeadlineExceededException.class);

        assertThat(topic.members()).isEmpty();
    }

    @Test
    void a_second_consumer_that_joins_during_a_poll_shares_the_work() throws Exception {
        sendBacklog();
        var stopping = new AtomicBoolean();
        var secondHandled = new AtomicInteger();
        var second = new FutureTask<>(() -> consume(stopping::get, _ -> secondHandled.incrementAndGet()));
        var first = new FutureTask<>(() -> consume(stopping::get, joiningAtBadRecord(second, _ -> {})));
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

    @Test
    void a_failure_during_a_rebalance_is_thrown_and_the_second_consumer_takes_over() throws Exception {
        sendBacklog();
        var failure = new IOException("service unavailable");
        var second = new FutureTask<>(() -> consume(topic::hasNoLag, _ -> {}));

        assertThatThrownBy(() -> consume(topic::hasNoLag, joiningAtBadRecord(second, _ -> {
            throw failure;
        }))).isSameAs(failure);

        second.get();
        topic.ledger.assertComplete();
    }

    @Test
    void by_duration_handles_recent_records_although_other_partitions_have_only_old_ones_or_none() throws Exception {
        config.put("auto.offset.reset", "by_duration:PT1H");
        topic.sendOldTo(0);
        topic.sendOldTo(1);
        topic.sendTo(0);

        consume(whenJoined(() -> topic.sendTo(2), topic::hasNoLag), _ -> {});

        topic.ledger.assertComplete();
    }

    @Test
    void a_partition_whose_position_cannot_be_found_does_not_block_the_others() throws Exception {
        sendBacklog();
        newConsumer = settings -> new QuickConsumer(settings) {
            @Override
            public long position(TopicPartition partition) {
                if (partition.partition() == 0) {
                    throw new TimeoutException("no leader");
                }
                return super.position(partition);
            }
        };

        assertThatThrownBy(() -> consume(() -> false, _ -> {
            throw new IOException("reached the handler");
        })).hasMessage("reached the handler");
    }

    @Test
    void a_new_group_reads_from_the_earliest_record_that_remains() throws Exception {
        config.put("auto.offset.reset", "earliest");
        topic.sendAborted();
        topic.sendTo(0);
        topic.deleteBefore(0, 1);

        consume(topic::hasNoLag, _ -> {});

        topic.ledger.assertComplete();
    }

    @Test
    void a_new_group_that_forbids_a_reset_fails() {
        config.put("auto.offset.reset", "none");

        assertThatThrownBy(() -> consume(() -> false, _ -> {})).isInstanceOf(NoOffsetForPartitionException.class);
    }

    @Test
    void the_defaults_of_properties_apply() throws Exception {
        topic.send(RECORDS);
        var defaults = new Properties();
        defaults.setProperty("auto.offset.reset", "earliest");
        var properties = new Properties(defaults);
        properties.putAll(config);

        KafkaLoop.run(properties, newConsumer, List.of(topic.name), () -> unchecked(topic::hasNoLag), topic.ledger.recording(_ -> {}));

        topic.ledger.assertComplete();
    }

    @Test
    void latest_may_have_blanks_around_it() throws Exception {
        config.put("auto.offset.reset", " latest ");
        topic.sendHistory();

        consume(() -> true, _ -> {});
        topic.sendTo(topic.addPartition());

        assertNextConsumerCompletes();
    }

    @Test
    void latest_in_upper_case_is_rejected_by_kafka() {
        config.put("auto.offset.reset", "LATEST");

        assertThatThrownBy(() -> consume(() -> true, _ -> {})).isInstanceOf(ConfigException.class);
    }

    // The tests below use Kafka's default of auto.offset.reset=latest.

    /** The loop commits nothing after a failure, so the next consumer finds the same offsets as after {@code kill -9}. */
    @Test
    void a_new_group_whose_first_poll_fails_loses_no_record_of_any_partition() throws Exception {
        topic.sendHistory();

        assertThatThrownBy(() -> consume(whenJoined(() -> topic.sendTo(0), () -> false), _ -> {
            topic.sendTo(1);
            throw new IOException("wrong password");
        })).hasMessage("wrong password").hasStackTraceContaining(topic.name + "-0@2");
        topic.send(RECORDS);

        assertNextConsumerCompletes();
    }

    @Test
    void a_new_group_that_stops_before_its_first_poll_loses_no_later_record() throws Exception {
        consume(() -> true, _ -> {});
        topic.send(RECORDS);

        assertNextConsumerCompletes();
    }

    @Test
    void a_member_that_stalls_at_startup_does_not_skip_a_record_on_which_another_member_failed() throws Exception {
        Function<Map<String, Object>, Consumer<byte[], String>> stalling = settings -> new QuickConsumer(settings) {
            @Override
            public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
                if (!unchecked(topic::hasGroup)) {
                    assertThatThrownBy(() -> consume(whenJoined(() -> topic.sendTo(0), () -> false), _ -> {
                        throw new IOException("wrong password");
                    })).hasMessage("wrong password");
                }
                return super.endOffsets(partitions, timeout);
            }
        };

        KafkaLoop.run(config, stalling, List.of(topic.name), () -> true, _ -> {});

        assertNextConsumerCompletes();
    }

    @Test
    void a_loop_whose_broker_is_down_at_startup_can_be_stopped() throws Exception {
        config.put("bootstrap.servers", FreeAddresses.find(1).getFirst());
        newConsumer = KafkaConsumer::new;

        assertThatCode(() -> consume(() -> true, _ -> {})).doesNotThrowAnyException();
    }

    @Test
    void an_outage_at_startup_is_waited_out_and_a_failed_first_commit_skips_no_record() throws Exception {
        topic.sendHistory();
        var lookups = new AtomicInteger();
        newConsumer = settings -> new QuickConsumer(settings) {
            @Override
            public List<PartitionInfo> partitionsFor(String name, Duration timeout) {
                if (lookups.incrementAndGet() <= 2) {
                    throw new TimeoutException("no broker");
                }
                return super.partitionsFor(name, timeout);
            }

            @Override
            public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
                assertThatCode(() -> topic.sendTo(0)).doesNotThrowAnyException();
                throw new TimeoutException("no coordinator");
            }
        };

        consume(topic::hasNoLag, _ -> {});

        topic.ledger.assertComplete();
    }

    @Test
    void a_running_group_whose_first_poll_of_another_topic_fails_loses_no_record_of_it() throws Exception {
        topic.sendHistory();
        var stopping = new AtomicBoolean();
        var veteran = new FutureTask<>(() -> {
            KafkaLoop.run(config, newConsumer, List.of("other-" + topic.name), stopping::get, _ -> {});
            return true;
        });
        Thread.ofPlatform().start(veteran);
        try {
            await(() -> veteran.isDone() || (topic.hasGroup() && !topic.members().isEmpty()));

            assertThatThrownBy(() -> consume(whenJoined(() -> topic.sendTo(0), () -> false), _ -> {
                topic.sendTo(1);
                throw new IOException("wrong password");
            })).hasMessage("wrong password");
        } finally {
            stopping.set(true);
        }
        veteran.get();

        assertNextConsumerCompletes();
    }

    @Test
    void a_failed_poll_is_not_committed_even_if_the_settings_enable_auto_commit() throws Exception {
        config.put("enable.auto.commit", "true");
        newConsumer = KafkaConsumer::new;

        assertThatThrownBy(() -> consume(whenJoined(() -> topic.sendTo(0), () -> false), _ -> {
            throw new IOException("wrong password");
        })).hasMessage("wrong password");

        assertNextConsumerCompletes();
    }

    @Test
    void records_wait_for_the_first_commit_and_are_not_skipped_if_it_fails_and_the_partitions_are_reassigned() throws Exception {
        topic.sendHistory();
        Queue<RuntimeException> failures = new ArrayDeque<>(List.of(new TimeoutException("no broker"), new CommitFailedException()));
        newConsumer = settings -> new QuickConsumer(settings) {
            @Override
            public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
                throw new CommitFailedException(); // as if the group already had members
            }

            @Override
            public void commitSync() {
                if (!assignment().isEmpty() && !failures.isEmpty()) {
                    assertThat(paused()).isEqualTo(assignment());
                    assertThatCode(() -> topic.send(Topic.PARTITIONS)).doesNotThrowAnyException();
                    if (protocol != Protocol.CONSUMER) {
                        enforceRebalance(); // the default assignor revokes all partitions, which discards their positions
                    }
                    throw failures.remove();
                }
                super.commitSync();
            }
        };

        consume(() -> failures.isEmpty() && topic.hasNoLag(), _ -> {});

        topic.ledger.assertComplete();
    }

    @Test
    void a_partition_that_is_added_while_the_loop_runs_is_read_from_its_first_record() throws Exception {
        config.put("metadata.max.age.ms", "200");

        consume(whenJoined(() -> topic.sendTo(topic.addPartition()), topic::hasNoLag), _ -> {});

        topic.ledger.assertComplete();
    }

    @Test
    void a_partition_that_is_added_while_no_consumer_runs_is_read_from_its_first_record() throws Exception {
        consume(() -> true, _ -> {});
        topic.sendTo(topic.addPartition());

        assertNextConsumerCompletes();
    }

    @Test
    void a_group_whose_offset_is_older_than_the_log_handles_the_records_that_remain() throws Exception {
        consume(() -> true, _ -> {});
        topic.sendAborted();
        topic.sendTo(0);
        topic.deleteBefore(0, 1);

        assertNextConsumerCompletes();
    }

    @Test
    void an_evicted_consumer_logs_its_failed_commit_and_rejoins_without_moving_its_successors_offsets() throws Exception {
        Map<String, Object> impatient = new HashMap<>(config);
        impatient.put("max.poll.interval.ms", "1000");
        List<Throwable> logged = new CopyOnWriteArrayList<>();
        var overtaken = new AtomicReference<Map<Integer, Long>>();
        var dismissed = new AtomicBoolean();
        var successor = new FutureTask<>(() -> consume(dismissed::get, _ -> {}));
        Logger logger = Logger.getLogger(KafkaLoop.class.getName());
        logger.setFilter(log -> logged.add(log.getThrown()));
        try {
            consume(impatient, whenJoined(() -> topic.sendTo(0), () -> {
                if (overtaken.get() != null && !dismissed.get()) {
                    assertThat(logged).hasAtLeastOneElementOfType(CommitFailedException.class);
                    assertThat(topic.committed()).isEqualTo(overtaken.get());
                    dismissed.set(true);
                    successor.get();
                    topic.sendTo(1); // only the evicted consumer is left to handle it
                }
                return dismissed.get() && topic.hasNoLag();
            }), _ -> {
                if (overtaken.get() == null) {
                    await(() -> topic.members().isEmpty());
                    topic.sendTo(0);
                    Thread.ofPlatform().start(successor);
                    await(topic::hasNoLag);
                    logged.clear();
                    overtaken.set(topic.committed());
                }
            });
        } finally {
            dismissed.set(true);
            logger.setFilter(null);
        }

        topic.ledger.assertComplete();
    }

    private void sendBacklog() throws Exception {
        config.put("auto.offset.reset", "earliest");
        topic.send(RECORDS);
    }

    /** Returns a stop condition that runs {@code action} once the group has its partitions and offsets, and then asks {@code rest}. */
    private Callable<Boolean> whenJoined(TaskRunnable<Exception> action, Callable<Boolean> rest) {
        var joined = new AtomicBoolean();
        return () -> {
            if (!joined.get() && topic.committed().size() == Topic.PARTITIONS && topic.membersWithPartitions() > 0) {
                joined.set(true);
                action.run();
            }
            return joined.get() && rest.call();
        };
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

    private void assertNextConsumerCompletes() throws Exception {
        topic.ledger.assertConsistent();
        assertThat(topic.members()).isEmpty();

        consume(topic::hasNoLag, _ -> {});

        topic.ledger.assertComplete();
        assertThat(topic.ledger.replays()).isLessThan(Topic.POLL_SIZE);
    }

    private Void consume(Callable<Boolean> stopping, TaskConsumer<ConsumerRecord<byte[], String>, Exception> work) throws Exception {
        return consume(config, stopping, work);
    }

    private Void consume(
            Map<String, Object> settings, Callable<Boolean> stopping, TaskConsumer<ConsumerRecord<byte[], String>, Exception> work)
            throws Exception {
        KafkaLoop.run(settings, newConsumer, List.of(topic.name), () -> unchecked(stopping), topic.ledger.recording(work));
        return null;
    }

    private static <T> T unchecked(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(20);
        }
    }
}
