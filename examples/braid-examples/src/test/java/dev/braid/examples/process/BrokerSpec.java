package dev.braid.examples.process;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.examples.StoppedClock;
import dev.braid.examples.process.QueueConsumer.BadMessageException;
import dev.braid.examples.process.QueueConsumer.Broker;
import dev.braid.examples.process.QueueConsumer.Message;
import dev.braid.examples.process.QueueConsumer.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What {@link QueueConsumer} does about bad messages and outages, on any real broker with its default settings. */
abstract class BrokerSpec {

    static final String BAD = "20";
    static final List<String> ALL = IntStream.range(0, 300).mapToObj(String::valueOf).toList();
    static final List<String> HEALTHY = ALL.stream().filter(body -> !body.equals(BAD)).toList();

    /** More failures than any broker tolerates by default. */
    private static final int MANY = 25;

    enum Step { HANDLER, DATABASE }

    enum Bug { EXCEPTION, ERROR, NULL_RESULT }

    final Queue<String> stored = new ConcurrentLinkedQueue<>();
    final Queue<LogRecord> warnings = new ConcurrentLinkedQueue<>();
    private final Logger log = Logger.getLogger(QueueConsumer.class.getName());

    abstract Broker connect() throws Exception;

    abstract void send(List<String> bodies) throws Exception;

    /** Waits until the broker has noticed that the consumer is gone, and then empties the queue. */
    abstract List<String> remaining() throws Exception;

    abstract List<String> deadLetters() throws Exception;

    abstract void breakDeadLetterQueue() throws Exception;

    abstract void disconnectConsumer() throws Exception;

    @BeforeEach
    void captureWarnings() {
        log.setFilter(warning -> !warnings.add(warning));
    }

    @AfterEach
    void releaseWarnings() {
        log.setFilter(null);
    }

    @Test
    void a_bad_message_goes_to_the_dead_letter_queue_and_the_consumer_continues() throws Exception {
        send(ALL);

        try (var consumer = new Running(BrokerSpec::rejectBad, this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == ALL.size());
        }

        assertThat(stored).containsExactlyInAnyOrderElementsOf(HEALTHY);
        assertThat(deadLetters()).containsExactly(BAD);
        assertThat(remaining()).isEmpty();
        assertThat(warnings).singleElement().satisfies(warning -> assertThat(warning.getThrown()).hasMessage("malformed"));
    }

    @Test
    void if_the_database_declares_a_batch_bad_only_its_bad_message_goes_to_the_dead_letter_queue() throws Exception {
        send(ALL);

        try (var consumer = new Running(BrokerSpec::accept, batch -> store(batch.stream().map(r -> rejectBad(r.message())).toList()))) {
            consumer.await(() -> consumer.settled.get() == ALL.size()); // the clock stands still, so every batch is full
        }

        assertThat(stored).containsExactlyInAnyOrderElementsOf(HEALTHY);
        assertThat(deadLetters()).containsExactly(BAD);
        assertThat(remaining()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void an_outage_pauses_the_consumer_and_no_message_is_delivered_or_stored_twice(Step step) throws Exception {
        send(ALL);
        var down = new AtomicBoolean(true);
        TaskConsumer<Step, IOException> dependency = caller -> {
            if (caller == step && down.get()) {
                throw new IOException("outage");
            }
        };

        try (var consumer = new Running(message -> {
            dependency.accept(Step.HANDLER);
            return accept(message);
        }, batch -> {
            dependency.accept(Step.DATABASE);
            store(batch);
        })) {
            consumer.advanceUntil(() -> hasLogged("attempt " + MANY));
            assertThat(consumer.taken).hasValueLessThan(ALL.size());
            assertThat(consumer.settled).hasValue(0);

            down.set(false);
            consumer.advanceUntil(() -> consumer.settled.get() == ALL.size());
            assertThat(consumer.taken).hasValue(ALL.size());
        }

        assertThat(stored).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(deadLetters()).isEmpty();
        assertThat(remaining()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("NullAway")
    void a_message_that_always_fails_is_logged_and_kept_while_the_others_are_stored(Bug bug) throws Exception {
        send(ALL);
        var id = new AtomicInteger();

        try (var consumer = new Running(message -> {
            if (!message.body().equals(BAD)) {
                return accept(message);
            }
            id.set((int) message.id());
            return switch (bug) {
                case EXCEPTION -> throw new NumberFormatException();
                case ERROR -> throw new StackOverflowError();
                case NULL_RESULT -> null;
            };
        }, this::store)) {
            consumer.advanceUntil(() -> consumer.settled.get() == HEALTHY.size() && hasLogged("attempt " + MANY));
        }

        assertThat(warnings).allMatch(warning -> warning.getMessage().contains("message " + id + " ") && warning.getThrown() != null);
        assertThat(stored).containsExactlyInAnyOrderElementsOf(HEALTHY);
        assertThat(remaining()).containsExactly(BAD);
    }

    @Test
    void restarts_during_an_outage_lose_no_message() throws Exception {
        send(ALL);

        for (int restart = 0; restart < MANY; restart++) {
            warnings.clear();
            try (var consumer = new Running(BrokerSpec::fail, this::store)) {
                consumer.await(() -> !warnings.isEmpty());
            }
        }

        assertThat(remaining()).hasSameElementsAs(ALL);
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void if_the_dead_letter_queue_fails_the_consumer_stops_and_the_bad_message_stays_in_its_queue() throws Exception {
        try (var consumer = new Running(BrokerSpec::rejectBad, this::store)) {
            breakDeadLetterQueue();
            send(List.of(BAD));

            assertThat(consumer.failure()).hasStackTraceContaining("refused");
        }

        assertThat(remaining()).containsExactly(BAD);
    }

    @Test
    void a_lost_connection_stops_the_consumer_even_while_it_retries_a_message() throws Exception {
        send(List.of(BAD));

        try (var consumer = new Running(BrokerSpec::fail, this::store)) {
            consumer.await(() -> !warnings.isEmpty());
            disconnectConsumer();

            assertThat(consumer.failure()).isInstanceOf(CancelledException.class).cause().hasStackTraceContaining("Broker.poll");
        }

        assertThat(remaining()).containsExactly(BAD);
    }

    @Test
    void closing_right_after_the_last_acknowledgment_redelivers_nothing() throws Exception {
        send(ALL.subList(0, 100));
        Broker broker = connect();
        List<Message> messages = new ArrayList<>();
        while (messages.size() < 100) {
            broker.poll(ofSeconds(1)).ifPresent(messages::add);
        }

        for (Message message : messages) {
            broker.acknowledge(message);
        }
        broker.close();

        assertThat(remaining()).isEmpty();
    }

    static Result accept(Message message) {
        return new Result(message, message.body());
    }

    static Result rejectBad(Message message) {
        if (message.body().equals(BAD)) {
            throw new BadMessageException("malformed");
        }
        return accept(message);
    }

    static Result fail(Message message) throws IOException {
        throw new IOException("outage at " + message);
    }

    void store(List<Result> batch) {
        batch.forEach(result -> stored.add(result.value()));
    }

    private boolean hasLogged(String text) {
        return warnings.stream().anyMatch(warning -> warning.getMessage().contains(text));
    }

    /** A consumer with its own thread, connection and clock, which counts its calls to the broker. Closing cancels it. */
    final class Running implements AutoCloseable {

        final AtomicInteger taken = new AtomicInteger();
        final AtomicInteger settled = new AtomicInteger();
        private final StoppedClock clock = new StoppedClock();
        private final CancellableContext context = clock.call(() -> Context.current().withCancel());
        private final CountDownLatch finished = new CountDownLatch(1);
        private final FutureTask<Void> run;

        Running(TaskFunction<Message, Result, IOException> handler, TaskConsumer<List<Result>, IOException> database) throws Exception {
            var consumer = new QueueConsumer(new Counting(connect()), handler, database);
            run = new FutureTask<>(() -> {
                clock.run(() -> context.run(() -> consumer.run(ZERO, ZERO)));
                return null;
            });
            Thread.ofPlatform().start(() -> {
                run.run();
                finished.countDown();
            });
        }

        /** Polls for {@code condition}, and fails if the consumer stops first. */
        void await(Callable<Boolean> condition) throws Exception {
            while (!condition.call()) {
                if (run.isDone()) {
                    throw new AssertionError("the consumer has stopped", failure());
                }
                Thread.sleep(1);
            }
        }

        /** Like {@link #await}, but lets the backoff and the batch's timeout expire. */
        void advanceUntil(Callable<Boolean> condition) throws Exception {
            await(() -> {
                clock.advance(ofSeconds(5));
                return condition.call();
            });
        }

        Throwable failure() throws InterruptedException {
            finished.await();
            return run.exceptionNow();
        }

        @Override
        public void close() {
            context.cancel();
            Context.runUnchecked(finished::await);
        }

        private final class Counting implements Broker {

            private final Broker broker;

            Counting(Broker broker) {
                this.broker = broker;
            }

            @Override
            public Optional<Message> poll(Duration timeout) throws IOException, InterruptedException {
                Optional<Message> message = broker.poll(timeout);
                message.ifPresent(_ -> taken.incrementAndGet());
                return message;
            }

            @Override
            public void acknowledge(Message message) throws IOException {
                broker.acknowledge(message);
                settled.incrementAndGet();
            }

            @Override
            public void deadLetter(Message message) throws IOException, InterruptedException {
                broker.deadLetter(message);
                settled.incrementAndGet();
            }

            @Override
            public void close() {
                broker.close();
            }
        }
    }
}
