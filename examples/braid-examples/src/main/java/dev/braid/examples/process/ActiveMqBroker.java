package dev.braid.examples.process;

import static java.lang.System.Logger.Level.WARNING;
import static java.util.Objects.requireNonNull;
import static org.apache.activemq.ActiveMQSession.INDIVIDUAL_ACKNOWLEDGE;

import dev.braid.examples.process.QueueConsumer.Message;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.util.URISupport;

/**
 * Connects a {@link QueueConsumer} to an ActiveMQ Classic queue of text messages. Bad messages, and those without readable text, are
 * sent to {@code ActiveMQ.DLQ}.
 *
 * <p>This class relies on two features that JMS itself lacks: acknowledging one message, and doing so while another thread receives.
 */
public final class ActiveMqBroker implements QueueConsumer.Broker {

    private static final System.Logger LOG = System.getLogger(ActiveMqBroker.class.getName());

    private final Map<Long, ActiveMQMessage> unacknowledged = new ConcurrentHashMap<>();
    private final JMSContext connection;
    private final JMSConsumer consumer;

    /** The ID of the last delivery, which {@link #poll} increments. */
    private final AtomicLong lastId = new AtomicLong();

    /** Opens a connection, and subscribes to {@code queue}. */
    public ActiveMqBroker(ActiveMQConnectionFactory factory, String queue) throws URISyntaxException {
        connection = withoutReconnecting(factory).createContext(INDIVIDUAL_ACKNOWLEDGE);
        try {
            consumer = connection.createConsumer(connection.createQueue(queue));
        } catch (RuntimeException e) {
            connection.close(); // its thread would keep the JVM alive
            throw e;
        }
    }

    @Override
    public Optional<Message> poll(Duration timeout) throws IOException {
        if (!(consumer.receive(timeout.toMillis()) instanceof ActiveMQMessage received)) {
            return Optional.empty();
        }
        long id = lastId.incrementAndGet();
        unacknowledged.put(id, received);
        try {
            if (received instanceof TextMessage text && text.getText() != null) {
                return Optional.of(new Message(id, text.getText()));
            }
        } catch (JMSException _) {
            // The text is corrupt, so a redelivery would fail too.
        }
        LOG.log(WARNING, "Moving " + received.getJMSMessageID() + " to the dead-letter queue, because it has no readable text");
        deadLetter(new Message(id, ""));
        return Optional.empty();
    }

    @Override
    public void acknowledge(Message message) throws IOException {
        try {
            requireNonNull(unacknowledged.remove(message.id())).acknowledge();
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void deadLetter(Message message) throws IOException {
        ActiveMQMessage bad = requireNonNull(unacknowledged.get(message.id()));
        bad.setOriginalDestination(bad.getDestination());
        bad.setProperty("originalMessageId", bad.getJMSMessageID()); // sending assigns a new ID
        try (JMSContext session = connection.createContext(JMSContext.SESSION_TRANSACTED)) { // threads must not share a sending session
            session.createProducer().setPriority(bad.getPriority()).send(session.createQueue("ActiveMQ.DLQ"), bad);
            session.commit(); // waits for the broker, even if the factory sends asynchronously
        }
        acknowledge(message);
    }

    @Override
    public void close() {
        connection.close();
    }

    /** A {@code failover:} connection would hide an outage, block sends until it is over, and dead-letter the redelivered messages. */
    private static ActiveMQConnectionFactory withoutReconnecting(ActiveMQConnectionFactory factory) throws URISyntaxException {
        ActiveMQConnectionFactory copy = factory.copy();
        if (factory.getBrokerURL().startsWith("failover:")) {
            URISupport.CompositeData url = URISupport.parseComposite(new URI(factory.getBrokerURL()));
            Map<String, String> options = new HashMap<>(url.getParameters());
            options.put("maxReconnectAttempts", "0");
            copy.setBrokerURL(URISupport.createRemainingURI(url.toURI(), options).toString());
            copy.setCheckForDuplicates(false); // a cluster can still move the connection to another broker
        }
        return copy;
    }
}
