package dev.braid.examples.process;

import static java.lang.System.Logger.Level.WARNING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;
import dev.braid.examples.process.QueueConsumer.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link QueueConsumer} to a RabbitMQ 4 queue of UTF-8 messages. Bad messages, and those that are not valid UTF-8, are published
 * to the queue {@code NAME.dead}, because by default a queue has no dead-letter exchange, and drops the messages that a consumer rejects.
 *
 * <p>By default, a quorum queue also drops a message after 20 redeliveries. Each restart counts against every prefetched message, and so
 * can the broker's acknowledgment timeout of 30 minutes. A message that has been redelivered 10 times is therefore replaced with a fresh
 * copy at the end of the queue. It is still dropped if that fails in each of the remaining deliveries.
 *
 * <p>During a memory or disk alarm, RabbitMQ blocks each connection that publishes. Copies therefore have their own connection and
 * thread, where bad messages wait while the consumer continues.
 */
public final class RabbitMqBroker implements QueueConsumer.Broker {

    private static final System.Logger LOG = System.getLogger(RabbitMqBroker.class.getName());
    private static final int PREFETCH = 100; // exceeds the batch size, so that batches fill
    private static final int MAX_REDELIVERIES = 10;
    private static final int WAIT_SECONDS = 5;
    private static final String REDELIVERIES = "x-delivery-count";

    private final BlockingQueue<Delivery> inbox = new LinkedBlockingQueue<>();
    private final Map<Long, Delivery> unacknowledged = new ConcurrentHashMap<>();
    private final ExecutorService copier = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private final CompletableFuture<Boolean> unsubscribed = new CompletableFuture<>();
    private final String queue;
    private final Channel publisher;
    private final Channel channel;

    /** Set by the first poll, because each subscription uses up a delivery of the prefetched messages. */
    private volatile @Nullable String subscription;

    /** Set by a background thread, to make {@link #poll} throw. */
    private volatile @Nullable Exception failure;

    /** Set by the publisher's connection while an alarm blocks it. */
    private volatile boolean blocked;

    /** Set by the publisher's connection, before the confirmation, if the last copy reached no queue. */
    private volatile boolean unroutable;

    /** Opens two connections, and declares the dead-letter queue. The queue itself must exist. */
    public RabbitMqBroker(ConnectionFactory factory, String queue) throws IOException, TimeoutException {
        this.queue = queue;
        ConnectionFactory settings = factory.clone();
        settings.setAutomaticRecoveryEnabled(false); // each recovery would add the unacknowledged messages to the inbox again
        settings.setThreadFactory(Thread.ofPlatform().daemon().factory()); // a blocked connection must not keep the JVM alive
        Connection publishing = settings.newConnection();
        try {
            publishing.addBlockedListener(reason -> {
                blocked = true;
                LOG.log(WARNING, "Bad messages stay in " + queue + " until RabbitMQ accepts messages again: " + reason);
            }, () -> blocked = false);
            publisher = publishing.createChannel();
            publisher.queueDeclare(queue + ".dead", true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", -1));
            publisher.confirmSelect();
            publisher.addReturnListener(_ -> unroutable = true);
            channel = settings.newConnection().createChannel();
        } catch (IOException | TimeoutException | RuntimeException e) {
            publishing.abort();
            throw e;
        }
    }

    @Override
    public Optional<Message> poll(Duration timeout) throws IOException, InterruptedException {
        if (failure != null) {
            throw new IOException("cannot consume from " + queue, failure);
        }
        if (subscription == null) {
            channel.basicQos(PREFETCH);
            subscription = channel.basicConsume(queue, false, new Subscriber());
        }
        Delivery delivery = inbox.poll(timeout.toMillis(), MILLISECONDS);
        if (delivery == null) {
            return Optional.empty();
        }
        long id = delivery.getEnvelope().getDeliveryTag();
        unacknowledged.put(id, delivery);
        try {
            return Optional.of(new Message(id, UTF_8.newDecoder().decode(ByteBuffer.wrap(delivery.getBody())).toString()));
        } catch (CharacterCodingException _) {
            LOG.log(WARNING, "Moving message " + id + " to " + queue + ".dead, because it is not valid UTF-8");
            deadLetter(new Message(id, ""));
            return Optional.empty();
        }
    }

    @Override
    public void acknowledge(Message message) throws IOException {
        unacknowledged.remove(message.id());
        channel.basicAck(message.id(), false);
    }

    @Override
    public void deadLetter(Message message) {
        copier.execute(() -> {
            try {
                if (!copy(requireNonNull(unacknowledged.get(message.id())), queue + ".dead")) {
                    throw new IOException("the queue " + queue + ".dead is missing, or refused message " + message.id());
                }
                acknowledge(message);
            } catch (IOException | InterruptedException | RuntimeException e) {
                failure = e;
            }
        });
    }

    @Override
    public void close() {
        try {
            if (subscription != null) {
                channel.basicCancel(subscription); // a quorum queue would otherwise miss the last acknowledgments
                unsubscribed.completeOnTimeout(false, WAIT_SECONDS, SECONDS).join(); // lets the pending deliveries be copied
            }
        } catch (IOException | ShutdownSignalException _) {
            // The channel has already failed.
        } finally {
            CompletableFuture.runAsync(publisher.getConnection()::abort, copier) // follows the last dead letter
                    .completeOnTimeout(null, WAIT_SECONDS, SECONDS).join();
            copier.shutdown();
            channel.getConnection().abort(WAIT_SECONDS * 1000);
        }
    }

    /** Returns whether the queue has stored a fresh copy. If not, the original is handled instead. */
    private boolean renew(Delivery delivery) {
        try {
            return !blocked && copier.submit(() -> copy(delivery, queue)).get(WAIT_SECONDS, SECONDS);
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException | InterruptedException e) {
            failure = e;
            return false;
        }
    }

    /** Publishes a persistent copy that never expires, and returns whether {@code target} has stored it. */
    private boolean copy(Delivery delivery, String target) throws IOException, InterruptedException {
        Map<String, Object> headers = new HashMap<>(headers(delivery));
        headers.remove(REDELIVERIES);
        headers.remove("CC"); // would route the copy to other queues too
        AMQP.BasicProperties properties = delivery.getProperties().builder().headers(headers).deliveryMode(2).expiration(null)
                .userId(null) // the broker refuses another user's name
                .build();
        unroutable = false;
        publisher.basicPublish("", target, true, properties, delivery.getBody());
        return publisher.waitForConfirms() && !unroutable;
    }

    private static Map<String, Object> headers(Delivery delivery) {
        return requireNonNullElse(delivery.getProperties().getHeaders(), Map.of());
    }

    /** The client calls these methods one at a time, in the order of the broker's messages. */
    private final class Subscriber extends DefaultConsumer {

        Subscriber() {
            super(channel);
        }

        @Override
        public void handleDelivery(String tag, Envelope envelope, AMQP.BasicProperties properties, byte[] body) throws IOException {
            var delivery = new Delivery(envelope, properties, body);
            if (headers(delivery).get(REDELIVERIES) instanceof Number count && count.intValue() >= MAX_REDELIVERIES && renew(delivery)) {
                channel.basicAck(envelope.getDeliveryTag(), false);
            } else {
                inbox.add(delivery);
            }
        }

        @Override
        public void handleCancelOk(String tag) {
            unsubscribed.complete(true);
        }

        @Override
        public void handleCancel(String tag) {
            failure = new IOException("the broker cancelled the subscription");
            unsubscribed.complete(true);
        }

        @Override
        public void handleShutdownSignal(String tag, ShutdownSignalException reason) {
            failure = reason;
            unsubscribed.complete(true);
        }
    }
}
