package dev.braid.examples.process;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.TransportConnection;
import org.apache.activemq.broker.TransportConnector;
import org.apache.activemq.broker.region.DestinationStatistics;
import org.apache.activemq.command.ActiveMQQueue;

/** An ActiveMQ in the test's JVM, which listens on a free loopback port. */
final class ActiveMqServer {

    final BrokerService broker = new BrokerService();
    final String url;
    private final TransportConnector connector;

    ActiveMqServer(Path directory) throws Exception {
        broker.setDataDirectoryFile(directory.toFile());
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        connector = broker.addConnector("tcp://127.0.0.1:0");
        broker.start();
        url = "tcp://127.0.0.1:" + connector.getConnectUri().getPort() + "?wireFormat.maxInactivityDuration=0";
    }

    void send(ActiveMQQueue queue, List<?> bodies) {
        try (JMSContext connection = new ActiveMQConnectionFactory(url).createContext()) {
            bodies.forEach(body -> connection.createProducer().send(queue, body.toString()));
        }
    }

    /** Waits until the queue has no consumers, and then empties it. */
    List<jakarta.jms.Message> drain(ActiveMQQueue queue) throws Exception {
        DestinationStatistics statistics = broker.getDestination(queue).getDestinationStatistics();
        while (statistics.getConsumers().getCount() > 0) {
            Thread.sleep(10); // the broker has not yet noticed that the connection is closed
        }
        long remaining = statistics.getMessages().getCount();
        try (JMSContext connection = new ActiveMQConnectionFactory(url).createContext()) {
            JMSConsumer consumer = connection.createConsumer(queue);
            List<jakarta.jms.Message> received = new ArrayList<>();
            while (received.size() < remaining) {
                received.add(consumer.receive());
            }
            return received;
        }
    }

    /** Like {@link #drain}, for a queue of text messages. */
    List<String> drainTexts(ActiveMQQueue queue) throws Exception {
        List<String> texts = new ArrayList<>();
        for (jakarta.jms.Message message : drain(queue)) {
            texts.add(message.getBody(String.class));
        }
        return texts;
    }

    void dropConnections() throws Exception {
        for (TransportConnection connection : connector.getConnections()) {
            connection.stop();
        }
    }
}
