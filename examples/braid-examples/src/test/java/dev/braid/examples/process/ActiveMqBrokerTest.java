package dev.braid.examples.process;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import java.nio.file.Path;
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

/** Runs the consumer on a real ActiveMQ. */
class ActiveMqBrokerTest extends BrokerSpec {

    private static final ActiveMQQueue QUEUE = new ActiveMQQueue("orders");
    private static final ActiveMQQueue DEAD = new ActiveMQQueue("ActiveMQ.DLQ");

    private ActiveMqServer server;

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

    @Override
    QueueConsumer.Broker connect() {
        return new ActiveMqBroker(new ActiveMQConnectionFactory(server.url), QUEUE.getPhysicalName());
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
