package dev.braid.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.examples.Tenant;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the interleavings and client failures that a real broker cannot produce on demand. */
class KafkaLoopTest {

    enum Keys { BYTES, STRINGS }

    private final ScriptedConsumer consumer = new ScriptedConsumer();

    /** The offsets of the records that were handled, in completion order. */
    private final List<Long> handled = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    @InVirtualTime
    void a_key_stays_in_order_although_its_later_records_are_faster(Keys keys) throws Exception {
        consumer.keyOf = key -> keys == Keys.BYTES ? key.getBytes(UTF_8) : key;

        consume(record -> Context.sleep(ofSeconds(10 - record.offset())), "aaaa", "aa");

        assertThat(handled).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
        assertThat(consumer.commits).containsExactly(4L, 6L);
    }

    @VirtualTimeTest(schedules = 20)
    void other_keys_and_records_without_a_key_do_not_wait_for_a_busy_key_or_for_each_other() throws Exception {
        consume(_ -> Context.sleep(ofSeconds(1)), "a".repeat(495) + "bc---");

        assertThat(handled.subList(0, 6)).containsExactlyInAnyOrder(0L, 495L, 496L, 497L, 498L, 499L);
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(495));
    }

    @VirtualTimeTest(schedules = 20)
    void a_failure_stops_its_key_and_leaves_its_poll_uncommitted() {
        assertThatThrownBy(() -> consume(failingAt(3), "ab", "aaaa", "b")).hasMessage("HTTP 503");

        assertThat(handled).containsExactlyInAnyOrder(0L, 1L, 2L);
        assertThat(consumer.commits).containsExactly(2L);
        assertThat(consumer.closed()).isTrue();
    }

    @VirtualTimeTest(schedules = 20)
    void a_retried_record_keeps_its_place_in_its_key() throws Exception {
        Set<Long> attempted = new HashSet<>();
        FanOut retrying = FanOut.unlimited().withRetry(Retry.times(1).backoff(ofSeconds(1)));

        consume(record -> retrying.run(() -> {
            if (record.offset() % 3 == 0 && attempted.add(record.offset())) {
                throw new IOException("HTTP 503");
            }
        }), "a".repeat(7));

        assertThat(handled).containsExactlyElementsOf(LongStream.range(0, 7).boxed().toList());
    }

    @VirtualTimeTest(schedules = 20)
    void a_record_that_a_full_permit_queue_rejects_stops_its_key() {
        // While "a" runs, there is room for the last record but not for the one before it.
        Permits permits = Permits.of(2).weighing((ConsumerRecord<?, ?> record) -> record.offset() == 1 ? 2 : 1).withMaxWaiting(0);
        FanOut limited = FanOut.unlimited().withPermits(permits);

        assertThatThrownBy(() -> consume(record -> limited.forEach(List.of(record), _ -> Context.sleep(ofSeconds(1))), "abb"))
                .isInstanceOf(QueueFullException.class);

        assertThat(handled).doesNotContain(2L);
        assertThat(consumer.commits).isEmpty();
    }

    @VirtualTimeTest
    void a_failure_identifies_its_record() {
        assertThatThrownBy(() -> consume(failingAt(2), "ab", "a")).hasStackTraceContaining("orders-0@2");
    }

    @VirtualTimeTest
    void a_failure_names_the_longest_topic_in_full_with_its_partition_and_offset() {
        consumer.partition = new TopicPartition("orders" + "x".repeat(243), 0);

        assertThatThrownBy(() -> consume(failingAt(2), "ab", "a"))
                .hasStackTraceContaining(consumer.partition.topic() + "-0@2")
                .hasStackTraceContaining("(ordersx")
                .hasStackTraceContaining("x-0@2)");
    }

    @VirtualTimeTest
    void a_failure_to_close_does_not_hide_the_handlers_failure() {
        consumer.closeFailure = new KafkaException("failed to close");

        assertThatThrownBy(() -> consume(failingAt(0), "a")).hasMessage("HTTP 503").hasSuppressedException(consumer.closeFailure);
    }

    @VirtualTimeTest
    void a_commit_that_can_never_succeed_is_thrown() {
        consumer.commitFailures.add(new GroupAuthorizationException("not authorized"));

        assertThatThrownBy(() -> consume(_ -> {}, "a", "a")).isInstanceOf(GroupAuthorizationException.class);

        assertThat(handled).containsExactly(0L);
    }

    @VirtualTimeTest
    void a_commit_that_a_rebalance_or_an_outage_prevents_is_made_after_a_later_poll() throws Exception {
        consumer.commitFailures.addAll(
                List.of(new CommitFailedException(), new RebalanceInProgressException(), new TimeoutException("no broker")));

        consume(_ -> {}, "a", "", "", "");

        assertThat(consumer.commits).containsExactly(1L);
    }

    @VirtualTimeTest
    void cancellation_stops_a_loop_that_receives_no_records() {
        CancellableContext session = Context.current().withCancel();
        session.cancel();

        assertThatThrownBy(() -> session.run(() -> consume(_ -> {}, "", ""))).isInstanceOf(CancelledException.class);
    }

    @VirtualTimeTest
    void the_handler_runs_as_the_callers_tenant() throws Exception {
        List<String> tenants = new ArrayList<>();

        Tenant.callAs("acme", () -> {
            consume(_ -> tenants.add(Tenant.current()), "ab");
            return tenants;
        });

        assertThat(tenants).containsExactly("acme", "acme");
    }

    /** Runs the loop over the given polls. Each letter is a record's key, and a dash is a null key. */
    private void consume(TaskConsumer<ConsumerRecord<Object, String>, IOException> handler, String... polls)
            throws IOException, InterruptedException {
        consumer.schedule(polls);
        KafkaLoop.run(Map.of(), _ -> consumer, List.of(), () -> consumer.remainingPolls == 0, record -> {
            handler.accept(record);
            handled.add(record.offset());
        });
    }

    private static TaskConsumer<ConsumerRecord<Object, String>, IOException> failingAt(long offset) {
        return record -> {
            if (record.offset() == offset) {
                throw new IOException("HTTP 503");
            }
        };
    }

    /** A consumer of one partition. */
    private static final class ScriptedConsumer extends MockConsumer<Object, String> {

        final List<Long> commits = new ArrayList<>();
        final Queue<RuntimeException> commitFailures = new ArrayDeque<>();
        TopicPartition partition = new TopicPartition("orders", 0);
        Function<String, Object> keyOf = key -> key.getBytes(UTF_8);
        @Nullable RuntimeException closeFailure;
        int remainingPolls;

        private long nextOffset;

        ScriptedConsumer() {
            super("earliest");
        }

        void schedule(String... polls) {
            assign(List.of(partition));
            updateBeginningOffsets(Map.of(partition, 0L));
            remainingPolls = polls.length;
            for (String keys : polls) {
                schedulePollTask(() -> {
                    remainingPolls--;
                    keys.chars().mapToObj(Character::toString).forEach(key -> addRecord(
                            new ConsumerRecord<>(partition.topic(), 0, nextOffset++, key.equals("-") ? null : keyOf.apply(key), "")));
                });
            }
        }

        /** Keeps the fixed assignment. The broker's tests cover rebalances. */
        @Override
        public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {}

        @Override
        public synchronized void commitSync() {
            if (!commitFailures.isEmpty()) {
                throw commitFailures.remove();
            }
            commits.add(position(partition));
        }

        @Override
        public void close() {
            super.close();
            if (closeFailure != null) {
                throw closeFailure;
            }
        }
    }
}
