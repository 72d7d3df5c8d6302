package dev.braid.examples.pipelines;

import static dev.braid.examples.Tenant.BASE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.examples.pipelines.Commits.Message;
import dev.braid.examples.pipelines.Commits.MessageConsumer;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Compares the commit loop that keeps each key in order with a plain loop. */
class CommitsInKeyOrderTest {

    /** Each letter is a message's key, and a dash is a null key. */
    private static final List<Message> MESSAGES = messages("aab-abca-bbc", "de-dded-edde");

    /** The second of five messages with the key "d". */
    private static final Message BAD = MESSAGES.get(15);

    private final Topic topic = new Topic(MESSAGES);
    private final Topic loop = new Topic(MESSAGES);

    @VirtualTimeTest(schedules = 20)
    void each_key_is_handled_in_the_same_order_as_in_a_loop() throws Exception {
        loop.consumeInLoop(this::work);
        topic.consume(BASE, this::work);

        assertSameResultAsLoop();
    }

    @VirtualTimeTest(schedules = 20)
    void a_failure_stops_its_key_and_the_next_poll_resumes_where_a_loop_would() throws Exception {
        TaskConsumer<Message, IOException> failing = message -> {
            if (message.equals(BAD)) {
                throw new IOException("HTTP 503");
            }
            work(message);
        };

        assertThatThrownBy(() -> loop.consumeInLoop(failing)).hasMessage("HTTP 503");
        assertThatThrownBy(() -> topic.consume(BASE, failing)).hasRootCauseMessage("HTTP 503");

        assertStoppedAtBadMessage();
    }

    @VirtualTimeTest(schedules = 20)
    void a_deadline_commits_up_to_the_unfinished_message_as_a_loop_would() throws Exception {
        FanOut timed = BASE.withTimeout(ofSeconds(60));
        TaskConsumer<Message, IOException> hanging = message -> Context.sleep(ofSeconds(message.equals(BAD) ? 600 : 1));

        assertThatThrownBy(() -> timed.run(() -> loop.consumeInLoop(hanging))).isInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> timed.run(() -> topic.consume(BASE, hanging))).isInstanceOf(DeadlineExceededException.class);

        assertStoppedAtBadMessage();
    }

    @VirtualTimeTest(schedules = 20)
    void a_retried_message_keeps_its_place_in_its_key() throws Exception {
        Set<Message> attempted = new HashSet<>();

        loop.consumeInLoop(this::work);
        topic.consume(BASE.withRetry(Retry.times(1).backoff(ofSeconds(1), 2.0)), message -> {
            if (message.offset() % 3 == 0 && attempted.add(message)) {
                throw new IOException("HTTP 503");
            }
        });

        assertSameResultAsLoop();
    }

    @VirtualTimeTest(schedules = 20)
    void a_message_that_a_full_permit_queue_rejects_stops_its_key() {
        var shed = new Topic(messages("abb"));
        // While "a" runs, there is room for the last message but not for the one before it.
        Permits permits = Permits.of(2).weighing((Message message) -> message.offset() == 1 ? 2 : 1).withMaxWaiting(0);

        assertThatThrownBy(() -> shed.consume(BASE.withPermits(permits), this::work)).isInstanceOf(QueueFullException.class);

        assertThat(shed.handled.stream().map(Message::offset).sorted().toList()).isNotIn(List.of(2L), List.of(0L, 2L));
    }

    @VirtualTimeTest(schedules = 20)
    void other_keys_and_null_keys_do_not_wait_for_a_busy_key_or_for_each_other() throws Exception {
        var busy = new Topic(messages("a".repeat(40) + "bc---"));

        busy.consume(BASE, _ -> Context.sleep(ofSeconds(1)));

        assertThat(busy.handled.subList(0, 6)).extracting(Message::text).containsExactlyInAnyOrder("a", "b", "c", "-", "-", "-");
    }

    private void assertStoppedAtBadMessage() throws Exception {
        assertThat(topic.committed).isEqualTo(loop.committed).isEqualTo(Map.of(0, 12L, 1, 3L));
        assertThat(topic.byKey().get("d")).isEqualTo(loop.byKey().get("d")).hasSize(1);

        loop.handled.clear();
        topic.handled.clear();
        loop.consumeInLoop(this::work);
        topic.consume(BASE, this::work);
        assertSameResultAsLoop();
    }

    private void assertSameResultAsLoop() {
        assertThat(topic.handled).containsExactlyInAnyOrderElementsOf(loop.handled);
        assertThat(topic.byKey()).isEqualTo(loop.byKey());
        assertThat(topic.committed).isEqualTo(Map.of(0, 12L, 1, 12L));
    }

    /** Takes longer for earlier messages, so that later ones overtake them unless they are made to wait. */
    private void work(Message message) throws InterruptedException {
        Context.sleep(ofMillis(100 - 50L * message.partition() - message.offset()));
    }

    private static List<Message> messages(String... partitions) {
        return IntStream.range(0, partitions.length).boxed()
                .flatMap(partition -> IntStream.range(0, partitions[partition].length()).mapToObj(offset -> {
                    String key = partitions[partition].substring(offset, offset + 1);
                    return new Message(partition, offset, key.equals("-") ? null : key.getBytes(UTF_8), key);
                }))
                .toList();
    }

    /** A topic that fails the test if a commit passes an unfinished message. */
    private static final class Topic implements MessageConsumer {

        private final List<Message> messages;
        private final List<Message> handled = new ArrayList<>();
        private final Map<Integer, Long> positions = new HashMap<>();
        private final Map<Integer, Long> committed = new HashMap<>();

        Topic(List<Message> messages) {
            this.messages = messages;
        }

        void consume(FanOut base, TaskConsumer<Message, IOException> handler) throws InterruptedException {
            Commits.handleNextPollInKeyOrder(base, this, message -> {
                handler.accept(message);
                handled.add(message);
            });
        }

        void consumeInLoop(TaskConsumer<Message, IOException> handler) throws IOException, InterruptedException {
            for (Message message : from(committed)) {
                handler.accept(message);
                handled.add(message);
                commitSync(Map.of(message.partition(), message.offset() + 1));
            }
        }

        Map<String, List<Message>> byKey() {
            return handled.stream().filter(message -> message.key() != null).collect(groupingBy(Message::text));
        }

        @Override
        public List<Message> poll() {
            List<Message> polled = from(positions);
            polled.forEach(message -> seek(message.partition(), message.offset() + 1));
            return polled;
        }

        @Override
        public void seek(int partition, long offset) {
            positions.put(partition, offset);
        }

        @Override
        public void commitSync(Map<Integer, Long> nextOffsets) {
            List<Message> passed = new ArrayList<>(from(committed));
            committed.putAll(nextOffsets);
            passed.removeAll(from(committed));
            assertThat(passed).isSubsetOf(handled);
        }

        private List<Message> from(Map<Integer, Long> offsets) {
            return messages.stream().filter(message -> message.offset() >= offsets.getOrDefault(message.partition(), 0L)).toList();
        }
    }
}
