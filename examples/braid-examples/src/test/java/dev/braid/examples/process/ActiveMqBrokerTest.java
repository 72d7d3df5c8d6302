package dev.braid.examples.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerFilter;
import org.apache.activemq.broker.MutableBrokerFilter;
import org.apache.activemq.broker.ProducerBrokerExchange;
import org.apache.activemq.command.ActiveMQBytesMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ActiveMQTextMessage;
import org.apache.activemq.command.Message;
import org.apache.activemq.util.ByteSequence;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the consumer on a real ActiveMQ. */
class ActiveMqBrokerTest extends BrokerSpec {

    private static final ActiveMQQueue QUEUE = new ActiveMQQueue("orders");
    private static final ActiveMQQueue DEAD = new ActiveMQQueue("ActiveMQ.DLQ");

    private ActiveMqServer server;
    private String urlFormat = "%s";

    @BeforeEach
    void startServer(@TempDir Path directory) throws Exception {
        server = new ActiveMqServer(directory);
    }

    @AfterEach
    void stopServer() throws Exception {
        server.broker.stop();
    }

    @Test
    void a_message_without_text_goes_to_the_dead_letter_queue_with_its_origin_and_never_expires() throws Exception {
        try (JMSContext connection = new ActiveMQConnectionFactory(server.url).createContext()) {
            connection.createProducer().setTimeToLive(86_400_000).send(QUEUE, new byte[] {7});
        }
        send(List.of("1"));

        try (var consumer = new Running(BrokerSpec::accept, this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == 1);
        }

        assertThat(server.drain(DEAD)).singleElement().isInstanceOfSatisfying(ActiveMQBytesMessage.class, dead -> {
            assertThat(dead.getContent().getLength()).isOne();
            assertThat(dead.getOriginalDestination()).isEqualTo(QUEUE);
            assertThat(dead.getExpiration()).isZero();
        });
        assertThat(remaining()).isEmpty();
    }

    @Test
    void a_message_with_corrupt_text_goes_to_the_dead_letter_queue() throws Exception {
        var corrupt = new ActiveMQTextMessage();
        corrupt.setContent(new ByteSequence(new byte[] {0, 0, 0, 9})); // the length of a text that is missing
        try (JMSContext connection = new ActiveMQConnectionFactory(server.url).createContext()) {
            connection.createProducer().send(QUEUE, corrupt);
        }
        send(List.of("1"));

        try (var consumer = new Running(BrokerSpec::accept, this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == 1);
        }

        assertThat(server.drain(DEAD).size()).isOne();
        assertThat(stored).containsExactly("1");
    }

    @Test
    void a_dead_letter_keeps_its_priority_and_records_its_original_ID() throws Exception {
        var bad = new ActiveMQTextMessage();
        bad.setText(BAD);
        try (JMSContext connection = new ActiveMQConnectionFactory(server.url).createContext()) {
            connection.createProducer().setPriority(7).send(QUEUE, bad);
        }

        try (var consumer = new Running(BrokerSpec::rejectBad, this::store)) {
            consumer.await(() -> consumer.settled.get() == 1);
        }

        jakarta.jms.Message dead = server.drain(DEAD).getFirst();
        assertThat(dead.getJMSPriority()).isEqualTo(7);
        assertThat(dead.getStringProperty("originalMessageId")).isNotNull().isEqualTo(bad.getJMSMessageID());
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover://%s", "failover:(%s)", "failover:(%s)?maxReconnectAttempts=-1&jms.prefetchPolicy.all=500"})
    void with_failover_a_lost_connection_stops_the_consumer_and_no_healthy_message_becomes_a_dead_letter(String format) throws Exception {
        urlFormat = format;
        send(ALL);

        try (var consumer = new Running(message -> message.body().equals(BAD) ? fail(message) : accept(message), this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == HEALTHY.size());
            disconnectConsumer();

            assertThat(consumer.failure()).isInstanceOf(CancelledException.class).cause().hasStackTraceContaining("Broker.poll");
        }

        assertThat(remaining()).contains(BAD);
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void with_failover_no_call_waits_for_a_stopped_broker_so_a_shutdown_can_finish() throws Exception {
        urlFormat = "failover://%s";
        send(List.of(BAD));
        QueueConsumer.Broker broker = connect();
        QueueConsumer.Message bad = broker.poll(Duration.ofHours(1)).orElseThrow();

        server.broker.stop();

        assertThatThrownBy(() -> broker.deadLetter(bad)).isInstanceOf(JMSRuntimeException.class);
        assertThatThrownBy(() -> broker.poll(Duration.ofHours(1))).isInstanceOf(JMSRuntimeException.class);
        try {
            broker.close();
        } catch (JMSRuntimeException _) {
            // Closing may report the failure again.
        }
    }

    @Override
    QueueConsumer.Broker connect() throws Exception {
        return new ActiveMqBroker(new ActiveMQConnectionFactory(urlFormat.formatted(server.url)), QUEUE.getPhysicalName());
    }

    @Override
    void send(List<String> bodies) {
        server.send(QUEUE, bodies);
    }

    @Override
    List<String> remaining() throws Exception {
        return server.drainTexts(QUEUE);
    }

    @Override
    List<String> deadLetters() throws Exception {
        return server.drainTexts(DEAD);
    }

    @Override
    void breakDeadLetterQueue() throws Exception {
        var chain = (MutableBrokerFilter) server.broker.getBroker();
        chain.setNext(new BrokerFilter(chain.getNext()) {
            @Override
            public void send(ProducerBrokerExchange exchange, Message message) throws Exception {
                if (message.getDestination().equals(DEAD)) {
                    throw new SecurityException("refused");
                }
                super.send(exchange, message);
            }
        });
    }

    @Override
    void disconnectConsumer() throws Exception {
        server.dropConnections();
    }
}
