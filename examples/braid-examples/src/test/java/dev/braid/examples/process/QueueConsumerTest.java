package dev.braid.examples.process;

import static jakarta.jms.Session.CLIENT_ACKNOWLEDGE;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.apache.activemq.ActiveMQSession.INDIVIDUAL_ACKNOWLEDGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.examples.StoppedClock;
import dev.braid.examples.Tenant;
import dev.braid.examples.process.QueueConsumer.Message;
import dev.braid.examples.process.QueueConsumer.Result;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.command.ActiveMQQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the consumer in a child JVM, which prints what happens to each message. The broker is an ActiveMQ in the test's JVM. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class QueueConsumerTest {

    private static final ActiveMQQueue QUEUE = new ActiveMQQueue("orders");

    /** The message whose handler triggers the shutdown. It is still in progress when later messages are acknowledged. */
    private static final long TRIGGER = 70;

    /** What the handler of the trigger does. An idle consumer's queue has no later messages. */
    enum Load { BUSY, IDLE, STUCK, IGNORING_INTERRUPTS, SPINNING, OUTAGE, BROKER_FAILING, PAST_DEADLINE }

    private final List<String> events = new ArrayList<>();

    @TempDir
    Path directory;

    private ActiveMqServer server;
    private int acknowledgeMode = INDIVIDUAL_ACKNOWLEDGE;
    private Consumer<ProcessHandle> signal = ProcessHandle::destroy;
    private List<Long> sent = List.of();
    private List<Long> redelivered = List.of();

    @BeforeEach
    void startBroker() throws Exception {
        server = new ActiveMqServer(directory);
    }

    @AfterEach
    void stopBroker() throws Exception {
        server.broker.stop();
    }

    @ParameterizedTest
    @EnumSource(names = {"BUSY", "IDLE"})
    void on_SIGTERM_every_message_taken_is_finished_including_the_partial_batch(Load load) throws Exception {
        assertThat(run(load)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(messages("stored")).contains(TRIGGER).containsExactlyInAnyOrderElementsOf(messages("taken"));
        assertThat(redelivered).noneMatch(messages("taken")::contains);
    }

    @Test
    void a_stuck_message_is_cancelled_after_the_grace_period_and_then_redelivered() throws Exception {
        assertThat(run(Load.STUCK)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(events).containsSubsequence("interrupted " + TRIGGER, "closed");
        assertThat(redelivered).contains(TRIGGER);
    }

    @ParameterizedTest
    @EnumSource(names = {"IGNORING_INTERRUPTS", "SPINNING"})
    void a_message_is_redelivered_even_if_its_handler_ignores_cancellation_or_occupies_the_only_carrier(Load load) throws Exception {
        assertThat(run(load)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(redelivered).contains(TRIGGER);
    }

    @Test
    void SIGTERM_during_an_outage_stops_the_retries_after_the_grace_period_and_closes_the_connection() throws Exception {
        assertThat(run(Load.OUTAGE)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(events).contains("closed");
        assertThat(redelivered).contains(TRIGGER);
    }

    @ParameterizedTest
    @EnumSource(names = {"BROKER_FAILING", "PAST_DEADLINE"})
    void a_broker_failure_or_deadline_stops_the_consumer_and_closes_its_connection(Load load) throws Exception {
        assertThat(run(load)).isEqualTo(1);

        assertNothingIsLost();
        assertThat(events).containsSubsequence("closed", "returned");
        assertThat(redelivered).contains(TRIGGER);
    }

    @Test
    void after_SIGKILL_the_messages_in_progress_are_redelivered() throws Exception {
        signal = ProcessHandle::destroyForcibly;

        assertThat(run(Load.STUCK)).isEqualTo(137);

        assertNothingIsLost();
        assertThat(redelivered).contains(TRIGGER);
    }

    @Test
    void CLIENT_ACKNOWLEDGE_loses_the_messages_in_progress_as_the_manual_warns() throws Exception {
        acknowledgeMode = CLIENT_ACKNOWLEDGE;

        assertThat(run(Load.BROKER_FAILING)).isEqualTo(1);

        assertThat(messages("stored")).doesNotContain(TRIGGER);
        assertThat(redelivered).doesNotContain(TRIGGER);
    }

    /** Fills the queue, runs the consumer until it exits, and then empties the queue. */
    private int run(Load load) throws Exception {
        sent = LongStream.rangeClosed(1, load == Load.IDLE ? TRIGGER : 300).boxed().toList();
        server.send(QUEUE, sent);
        Process program = Tenant.jvmWithProvider(directory)
                .options(load == Load.SPINNING ? new String[] {"-Djdk.virtualThreadScheduler.parallelism=1"} : new String[0])
                .command(Program.class, load.name(), server.url, String.valueOf(acknowledgeMode))
                .redirectErrorStream(false).redirectError(Redirect.DISCARD).start();
        try {
            program.inputReader().lines().forEach(line -> {
                events.add(line);
                if (line.equals("ready")) {
                    signal.accept(program.toHandle()); // unlike the process, its handle does not close the output stream
                }
            });
            int status = program.waitFor();
            redelivered = server.drainTexts(QUEUE).stream().map(Long::valueOf).toList();
            return status;
        } finally {
            program.destroyForcibly();
        }
    }

    private void assertNothingIsLost() {
        assertThat(Stream.concat(messages("stored").stream(), redelivered.stream())).hasSameElementsAs(sent);
        assertThat(events).contains("polling as acme", "handling as acme", "acknowledging as acme").noneMatch(e -> e.endsWith("default"));
    }

    private List<Long> messages(String event) {
        return events.stream()
                .filter(line -> line.startsWith(event + " "))
                .map(line -> Long.valueOf(line.substring(event.length() + 1)))
                .toList();
    }

    static final class Program implements QueueConsumer.Broker {

        /** Keeps the batch timer from firing, so that only draining can store a partial batch. */
        private final StoppedClock clock = new StoppedClock();

        private final Load load;
        private final ActiveMqBroker broker;

        /** Opens when a message after the trigger is acknowledged or, if the queue has none, when any message is. */
        private final CountDownLatch acknowledged = new CountDownLatch(1);

        private Program(Load load, ActiveMqBroker broker) {
            this.load = load;
            this.broker = broker;
        }

        public static void main(String[] args) throws Exception {
            try {
                Tenant.select("acme");
                var factory = new ActiveMQConnectionFactory(args[1]) {
                    @Override
                    public JMSContext createContext(int acknowledgeMode) {
                        return super.createContext(Integer.parseInt(args[2]));
                    }
                };
                new Program(Load.valueOf(args[0]), new ActiveMqBroker(factory, QUEUE.getQueueName())).consume();
            } finally {
                IO.println("returned");
            }
        }

        private void consume() throws Exception {
            FanOut retrying = FanOut.unlimited().withRetry(Retry.times(2));
            var consumer = new QueueConsumer(this, message -> retrying.call(() -> handle(message)),
                    batch -> batch.forEach(result -> IO.println("stored " + result.value())));
            Duration cleanup = load == Load.IGNORING_INTERRUPTS || load == Load.SPINNING ? ZERO : ofHours(1);
            Duration grace = load == Load.STUCK || load == Load.OUTAGE ? ofMillis(1) : cleanup;
            clock.run(() -> Context.current().withTimeout(ofHours(1)).run(() -> consumer.run(grace, cleanup)));
        }

        private Result handle(Message message) throws IOException, InterruptedException {
            IO.println("handling as " + Tenant.current());
            if (Long.parseLong(message.body()) == TRIGGER) {
                acknowledged.await();
                if (load != Load.BROKER_FAILING && load != Load.PAST_DEADLINE) {
                    IO.println("ready");
                }
                switch (load) {
                    case BUSY, IDLE -> {}
                    case STUCK -> awaitInterrupt();
                    case IGNORING_INTERRUPTS -> new Semaphore(0).acquireUninterruptibly();
                    case SPINNING -> occupyCarrier();
                    case OUTAGE -> throw new IOException("connection refused");
                    case BROKER_FAILING -> throw new QueueConsumer.BadMessageException("malformed message");
                    case PAST_DEADLINE -> {
                        Thread.ofPlatform().start(() -> clock.advance(ofHours(1)));
                        awaitInterrupt();
                    }
                }
            }
            Thread.sleep(8); // simulates work, so that the buffers fill up
            return new Result(message, message.body());
        }

        private static void occupyCarrier() {
            for (long start = System.nanoTime(); System.nanoTime() - start < ofMinutes(10).toNanos(); ) {
                Thread.onSpinWait();
            }
        }

        private static void awaitInterrupt() throws InterruptedException {
            try {
                new CountDownLatch(1).await();
            } finally {
                IO.println("interrupted " + TRIGGER);
            }
        }

        @Override
        public Optional<Message> poll(Duration timeout) throws IOException {
            IO.println("polling as " + Tenant.current());
            Optional<Message> message = broker.poll(timeout);
            message.ifPresent(taken -> IO.println("taken " + taken.body()));
            return message;
        }

        @Override
        public void acknowledge(Message message) throws IOException {
            IO.println("acknowledging as " + Tenant.current());
            broker.acknowledge(message);
            if (Long.parseLong(message.body()) > TRIGGER || load == Load.IDLE) {
                acknowledged.countDown();
            }
        }

        @Override
        public void deadLetter(Message message) throws IOException {
            throw new IOException("the dead-letter queue is full");
        }

        @Override
        public void close() {
            Context.current().throwIfCancelled(); // a client that blocks here would be aborted
            broker.close();
            IO.println("closed");
        }
    }
}
