package dev.braid.examples.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import dev.braid.Context;
import dev.braid.examples.process.QueueConsumer.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;

/**
 * Connects a {@link QueueConsumer} to a RabbitMQ 4 queue of UTF-8 messages. Bad messages are published to the queue {@code NAME.dead},
 * because by default a queue has no dead-letter exchange, and drops the messages that a consumer rejects.
 *
 * <p>By default, a quorum queue also drops a message after 20 redeliveries. Each restart counts against every prefetched message, and so
 * can the broker's acknowledgment timeout of 30 minutes. A message that has been redelivered 10 times is therefore replaced with a fresh
 * copy at the end of the queue.
 */
public final class RabbitMqBroker implements QueueConsumer.Broker {

    private static final int PREFETCH = 100; // exceeds the batch size, so that batches fill
    private static final int MAX_REDELIVERIES = 10;
    private static final String REDELIVERIES = "x-delivery-count";

    private final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();
    private final Map<Long, Delivery> unacknowledged = new ConcurrentHashMap<>();
    private final String queue;
    private final Connection connection;
    private final Channel channel;
    private final String subscription;

    /** Set by the connection's thread, before the confirmation, if the last copy reached no queue. */
    private volatile boolean unroutable;

    /** Opens a connection, declares the dead-letter queue, and subscribes to {@code queue}, which must exist. */
    public RabbitMqBroker(ConnectionFactory factory, String queue) throws IOException, TimeoutException {
        this.queue = queue;
        ConnectionFactory withoutRecovery = factory.clone();
        withoutRecovery.setAutomaticRecoveryEnabled(false); // each recovery would add the unacknowledged messages to the inbox again
        connection = withoutRecovery.newConnection();
        try {
            channel = connection.createChannel();
            channel.queueDeclare(queue + ".dead", true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", -1));
            channel.confirmSelect();
            channel.addReturnListener(_ -> unroutable = true);
            channel.basicQos(PREFETCH);
            subscription = channel.basicConsume(queue, false, (_, delivery) -> Context.runUnchecked(() -> receive(delivery)),
                    _ -> channel.abort(AMQP.REPLY_SUCCESS, "the broker cancelled the subscription to " + queue));
        } catch (IOException | RuntimeException e) {
            connection.abort(); // its thread would keep the JVM alive
            throw e;
        }
    }

    @Override
    public Optional<Message> poll(Duration timeout) throws IOException, InterruptedException {
        if (!channel.isOpen()) {
            throw new IOException("the channel for " + queue + " is closed", channel.getCloseReason());
        }
        return Optional.ofNullable(inbox.poll(timeout.toMillis(), MILLISECONDS));
    }

    @Override
    public void acknowledge(Message message) throws IOException {
        unacknowledged.remove(message.id());
        channel.basicAck(message.id(), false);
    }

    @Override
    public void deadLetter(Message message) throws IOException, InterruptedException {
        if (!copy(requireNonNull(unacknowledged.get(message.id())), queue + ".dead")) {
            throw new IOException("the queue " + queue + ".dead is missing, or refused message " + message.id());
        }
        acknowledge(message);
    }

    @Override
    public void close() {
        try {
            channel.basicCancel(subscription); // a quorum queue would otherwise miss the last acknowledgments, and redeliver those messages
        } catch (IOException | ShutdownSignalException _) {
            // The channel has already failed.
        } finally {
            connection.abort(10_000);
        }
    }

    private void receive(Delivery delivery) throws IOException, InterruptedException {
        long tag = delivery.getEnvelope().getDeliveryTag();
        if (headers(delivery).get(REDELIVERIES) instanceof Number count && count.intValue() >= MAX_REDELIVERIES && copy(delivery, queue)) {
            channel.basicAck(tag, false);
        } else {
            unacknowledged.put(tag, delivery);
            inbox.add(new Message(tag, new String(delivery.getBody(), UTF_8)));
        }
    }

    /** Publishes a persistent copy that never expires, and returns whether {@code target} has stored it. */
    private synchronized boolean copy(Delivery delivery, String target) throws IOException, InterruptedException {
        Map<String, Object> headers = new HashMap<>(headers(delivery));
        headers.remove(REDELIVERIES);
        headers.remove("CC"); // would route the copy to other queues too
        AMQP.BasicProperties properties = delivery.getProperties().builder().headers(headers).deliveryMode(2).expiration(null)
                .userId(null) // the broker refuses another user's name
                .build();
        unroutable = false;
        channel.basicPublish("", target, true, properties, delivery.getBody());
        return channel.waitForConfirms() && !unroutable;
    }

    private static Map<String, Object> headers(Delivery delivery) {
        return requireNonNullElse(delivery.getProperties().getHeaders(), Map.of());
    }
}
