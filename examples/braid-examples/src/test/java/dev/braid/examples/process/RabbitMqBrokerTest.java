package dev.braid.examples.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the consumer on a quorum queue of a real RabbitMQ 4. */
class RabbitMqBrokerTest extends BrokerSpec {

    private static final RabbitMqServer SERVER = new RabbitMqServer();

    private final String queue = "orders-" + UUID.randomUUID();
    private final List<Socket> sockets = new ArrayList<>();
    private Channel admin;

    @BeforeAll
    static void startServer(@TempDir Path directory) throws Exception {
        SERVER.start(directory);
    }

    @AfterAll
    static void stopServer() {
        SERVER.close();
    }

    @BeforeEach
    void declareQueue() throws Exception {
        admin = SERVER.factory().newConnection().createChannel();
        admin.confirmSelect();
        admin.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum"));
    }

    @AfterEach
    void disconnect() throws IOException {
        admin.getConnection().close();
    }

    @Test
    void a_message_survives_more_acknowledgment_timeouts_than_the_delivery_limit_allows() throws Exception {
        admin.queueDelete(queue);
        admin.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum", "x-consumer-timeout", 1)); // instead of 30 minutes
        send(List.of(BAD));

        for (int restart = 0; restart < 22; restart++) {
            assertThat(waiting()).isPositive();
            try (var consumer = new Running(BrokerSpec::fail, this::store)) {
                assertThat(consumer.failure()).hasStackTraceContaining("timed out");
            }
        }

        assertThat(remaining()).containsOnly(BAD);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void runs_that_stop_at_once_lose_no_message(int polls) throws Exception {
        send(ALL.subList(0, 100));

        for (int restart = 0; restart < 25; restart++) {
            QueueConsumer.Broker broker = connect();
            for (int i = 0; i < polls; i++) {
                broker.poll(Duration.ofMillis(200));
            }
            broker.close();
        }

        assertThat(remaining()).hasSameElementsAs(ALL.subList(0, 100));
    }

    @Test
    void during_a_memory_alarm_a_bad_message_waits_while_the_others_are_stored() throws Exception {
        send(ALL);
        SERVER.limitMemory("0");

        try (var consumer = new Running(BrokerSpec::accept, batch -> store(batch.stream().map(r -> rejectBad(r.message())).toList()))) {
            try {
                consumer.advanceUntil(() -> consumer.settled.get() == ALL.size());
            } finally {
                SERVER.limitMemory("0.6");
            }
            consumer.await(() -> admin.messageCount(queue + ".dead") > 0);
        }

        assertThat(stored).containsExactlyInAnyOrderElementsOf(HEALTHY);
        assertThat(deadLetters()).containsExactly(BAD);
        assertThat(remaining()).isEmpty();
    }

    @Test
    void during_a_memory_alarm_messages_that_need_a_fresh_copy_are_stored_and_the_consumer_can_be_cancelled() throws Exception {
        send(ALL);
        for (int restart = 0; restart < 10; restart++) {
            try (Channel other = admin.getConnection().createChannel()) {
                for (int i = 0; i < 30; i++) {
                    other.basicGet(queue, false);
                }
            }
            while (waiting() < ALL.size()) {
                Thread.sleep(10);
            }
        }
        SERVER.limitMemory("0");

        try (var consumer = new Running(BrokerSpec::rejectBad, this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == ALL.size());
        } finally {
            SERVER.limitMemory("0.6");
        }

        assertThat(stored).containsExactlyInAnyOrderElementsOf(HEALTHY);
        assertThat(remaining()).contains(BAD);
    }

    @Test
    void deleting_the_queue_stops_the_consumer() throws Exception {
        try (var consumer = new Running(BrokerSpec::accept, this::store)) {
            consumer.await(() -> admin.consumerCount(queue) > 0);
            admin.queueDelete(queue);

            assertThat(consumer.failure()).hasStackTraceContaining("cancelled the subscription");
        }
    }

    @Test
    void a_dead_letter_keeps_its_headers_and_bytes_but_neither_expires_nor_is_routed_again() throws Exception {
        byte[] bytes = "caf\u00e9\0".getBytes(UTF_8);
        Map<String, Object> headers = Map.of("tenant", 7, "CC", List.of(queue));
        admin.basicPublish("", queue, new AMQP.BasicProperties.Builder().headers(headers).expiration("86400000").build(), bytes);

        try (var consumer = new Running(_ -> { throw new QueueConsumer.BadMessageException("malformed"); }, this::store)) {
            consumer.await(() -> consumer.settled.get() > 0);
        }

        GetResponse dead = admin.basicGet(queue + ".dead", true);
        assertThat(dead.getBody()).isEqualTo(bytes);
        assertThat(dead.getProps().getHeaders()).containsEntry("tenant", 7).doesNotContainKey("CC");
        assertThat(dead.getProps().getExpiration()).isNull();
        assertThat(remaining()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ff00", "636166e9", "61e282", "eda080"}) // binary, Latin-1, a truncated character, a surrogate
    void a_message_that_is_not_valid_utf8_goes_to_the_dead_letter_queue_unchanged(String hex) throws Exception {
        byte[] bytes = HexFormat.of().parseHex(hex);
        admin.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, bytes);
        send(List.of("1"));

        try (var consumer = new Running(BrokerSpec::accept, this::store)) {
            consumer.advanceUntil(() -> stored.contains("1"));
        }

        assertThat(stored).containsExactly("1");
        assertThat(admin.basicGet(queue + ".dead", true).getBody()).isEqualTo(bytes);
        assertThat(remaining()).isEmpty();
    }

    @Test
    void closing_right_after_an_invalid_message_still_moves_it_and_a_warning_is_logged() throws Exception {
        admin.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, new byte[] {(byte) 0xff});
        admin.waitForConfirmsOrDie();
        List<String> logged = new ArrayList<>();
        Logger logger = Logger.getLogger(RabbitMqBroker.class.getName());
        logger.setFilter(entry -> logged.add(entry.getLevel() + " " + entry.getMessage()));

        QueueConsumer.Broker broker = connect();
        try {
            assertThat(broker.poll(Duration.ofDays(1))).isEmpty();
        } finally {
            broker.close();
            logger.setFilter(null);
        }

        assertThat(logged).singleElement().asString().contains("WARNING", queue + ".dead", "not valid UTF-8");
        assertThat(deadLetters()).hasSize(1);
        assertThat(remaining()).isEmpty();
    }

    @Test
    void an_invalid_message_stays_in_the_queue_if_the_dead_letter_queue_is_missing() throws Exception {
        QueueConsumer.Broker broker = connect();
        breakDeadLetterQueue();
        admin.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, new byte[] {(byte) 0xff});

        try {
            assertThat(broker.poll(Duration.ofDays(1))).isEmpty();
        } finally {
            broker.close();
        }

        assertThat(remaining()).hasSize(1);
    }

    @Test
    void a_valid_message_that_contains_the_replacement_character_is_handled() throws Exception {
        send(List.of("a\ufffdb"));

        try (var consumer = new Running(BrokerSpec::accept, this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == 1);
        }

        assertThat(stored).containsExactly("a\ufffdb");
        assertThat(deadLetters()).isEmpty();
    }

    @Override
    QueueConsumer.Broker connect() throws Exception {
        ConnectionFactory factory = SERVER.factory();
        factory.setSocketConfigurator(factory.getSocketConfigurator().andThen(sockets::add));
        return new RabbitMqBroker(factory, queue);
    }

    @Override
    void send(List<String> bodies) throws Exception {
        for (String body : bodies) {
            admin.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, body.getBytes(UTF_8));
        }
        admin.waitForConfirmsOrDie();
    }

    @Override
    List<String> remaining() throws Exception {
        return receive(queue, waiting());
    }

    @Override
    List<String> deadLetters() throws Exception {
        return receive(queue + ".dead", admin.messageCount(queue + ".dead"));
    }

    @Override
    void breakDeadLetterQueue() throws IOException {
        admin.queueDelete(queue + ".dead");
    }

    @Override
    void disconnectConsumer() throws IOException {
        sockets.getLast().close();
    }

    private long waiting() throws Exception {
        while (admin.consumerCount(queue) > 0) {
            Thread.sleep(10);
        }
        return admin.messageCount(queue);
    }

    private List<String> receive(String source, long count) throws IOException {
        List<String> bodies = new ArrayList<>();
        while (bodies.size() < count) {
            bodies.add(new String(admin.basicGet(source, true).getBody(), UTF_8));
        }
        return bodies;
    }
}
