package dev.braid.examples.process;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.examples.StoppedClock;
import dev.braid.examples.Tenant;
import dev.braid.examples.process.QueueConsumer.Message;
import dev.braid.examples.process.QueueConsumer.Result;
import dev.braid.fixtures.jvm.ChildJvm;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the consumer in a child JVM, which prints what happens to each message. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class QueueConsumerTest {

    /** The message whose handler triggers the shutdown. It is in the middle of the second batch. */
    private static final long TRIGGER = 70;

    private static final String CARRIERS = "jdk.virtualThreadScheduler.parallelism";

    enum Load { BUSY, IDLE, STUCK, IGNORING_INTERRUPTS, SPINNING, FAILING, PAST_DEADLINE }

    private final List<String> events = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(names = {"BUSY", "IDLE"})
    void on_SIGTERM_every_message_taken_is_finished_including_the_partial_batch(Load load) throws Exception {
        assertThat(run(load)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(messages("done")).contains(TRIGGER);
        assertThat(messages("requeued")).isEmpty();
    }

    @Test
    void a_stuck_message_is_cancelled_after_the_grace_period_and_then_requeued() throws Exception {
        assertThat(run(Load.STUCK)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(events).containsSubsequence("interrupted " + TRIGGER, "requeued " + TRIGGER);
    }

    @Test
    void a_message_is_requeued_even_if_its_handler_ignores_cancellation() throws Exception {
        assertThat(run(Load.IGNORING_INTERRUPTS)).isEqualTo(143);

        assertNothingIsLost();
        assertThat(messages("requeued")).containsExactly(TRIGGER);
    }

    @Test
    void a_message_is_requeued_as_its_tenant_even_if_its_handler_occupies_the_only_carrier() throws Exception {
        assertThat(run(Load.SPINNING, "-D" + CARRIERS + "=1")).isEqualTo(143);

        assertNothingIsLost();
        assertThat(messages("requeued")).containsExactly(TRIGGER);
    }

    @Test
    void a_hook_with_the_propagator_requeues_as_the_tenant_even_if_handlers_occupy_all_carriers() throws Exception {
        assertThat(run(Load.SPINNING, "-D" + CARRIERS + "=2")).isEqualTo(143);

        assertThat(messages("requeued")).containsExactlyInAnyOrder(TRIGGER - 1, TRIGGER);
        assertThat(events).contains("requeueing as acme").doesNotContain("requeueing as default");
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILING", "PAST_DEADLINE"})
    void a_failure_or_deadline_stops_the_consumer_and_requeues_its_unfinished_messages(Load load) throws Exception {
        assertThat(run(load)).isEqualTo(1);

        assertNothingIsLost();
        assertThat(events).containsSubsequence("requeued " + TRIGGER, "returned");
    }

    private int run(Load load, String... options) throws Exception {
        Process program = ChildJvm.shortLived().options(options).command(Program.class, load.name())
                .redirectErrorStream(false).redirectError(Redirect.DISCARD).start();
        try {
            program.inputReader().lines().forEach(line -> {
                events.add(line);
                if (line.equals("ready")) {
                    program.toHandle().destroy(); // sends SIGTERM without closing the output stream
                }
            });
            return program.waitFor();
        } finally {
            program.destroyForcibly();
        }
    }

    private void assertNothingIsLost() {
        assertThat(Stream.concat(messages("done").stream(), messages("requeued").stream()).sorted().toList()).isEqualTo(messages("taken"));
        assertThat(messages("stored")).isEqualTo(messages("done"));
        assertThat(events).contains("polling as acme").doesNotContain("polling as default", "handling as default", "requeueing as default");
    }

    private List<Long> messages(String event) {
        return events.stream().filter(line -> line.startsWith(event + " ")).map(line -> Long.valueOf(line.substring(event.length() + 1))).toList();
    }

    static final class Program implements QueueConsumer.Broker {

        /** Keeps the batch timer from firing, so that only draining can store a partial batch. */
        private final StoppedClock clock = new StoppedClock();

        private final Load load;
        private final AtomicLong lastId;
        private final CountDownLatch allTaken = new CountDownLatch(1);
        private final AtomicInteger freeCarriers = new AtomicInteger(Integer.getInteger(CARRIERS, 1));

        private Program(Load load) {
            this.load = load;
            this.lastId = new AtomicLong(switch (load) {
                case IGNORING_INTERRUPTS -> TRIGGER - 1;
                case SPINNING -> TRIGGER - freeCarriers.get();
                default -> 0;
            });
        }

        public static void main(String[] args) throws Exception {
            try {
                Tenant.callAs("acme", () -> {
                    new Program(Load.valueOf(args[0])).consume();
                    return "drained";
                });
            } finally {
                IO.println("returned");
            }
        }

        private void consume() throws Exception {
            var consumer = new QueueConsumer(this, this::handle, batch -> batch.forEach(result -> IO.println("stored " + result.value())));
            if (load == Load.SPINNING) { // uses the real clock, because the stopped one provides no platform threads
                if (freeCarriers.get() == 1) {
                    consumer.run(Tenant.BASE, ZERO, ZERO);
                } else {
                    consumer.run(Tenant.BASE, ZERO, ZERO, Tenant.PROPAGATOR);
                }
                return;
            }
            Duration cleanup = load == Load.IGNORING_INTERRUPTS ? ZERO : ofHours(1);
            Duration grace = load == Load.STUCK ? ofMillis(1) : cleanup;
            FanOut policy = Tenant.BASE.withRetry(Retry.times(2));
            clock.run(() -> Context.current().withTimeout(ofHours(1)).run(() -> consumer.run(policy, grace, cleanup)));
        }

        private Result handle(Message message) throws IOException, InterruptedException {
            IO.println("handling as " + Tenant.current());
            if (message.id() == TRIGGER || load == Load.SPINNING) {
                switch (load) {
                    case BUSY, IDLE -> IO.println("ready");
                    case STUCK -> {
                        IO.println("ready");
                        awaitInterrupt();
                    }
                    case IGNORING_INTERRUPTS -> {
                        IO.println("ready");
                        new Semaphore(0).acquireUninterruptibly();
                    }
                    case SPINNING -> occupyCarrier();
                    case FAILING -> throw new IOException("malformed message");
                    case PAST_DEADLINE -> {
                        Thread.ofPlatform().start(() -> clock.advance(ofHours(1)));
                        awaitInterrupt();
                    }
                }
            }
            Thread.sleep(8); // simulates work, so that the buffers fill up
            return new Result(message, message.body());
        }

        private void occupyCarrier() throws InterruptedException {
            allTaken.await();
            if (freeCarriers.decrementAndGet() == 0) {
                IO.println("ready");
            }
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
        public Optional<Message> poll(Duration timeout) throws InterruptedException {
            boolean isEndless = load == Load.BUSY || load == Load.STUCK || load == Load.PAST_DEADLINE;
            if (!isEndless && lastId.get() == TRIGGER) {
                Thread.sleep(timeout);
                allTaken.countDown();
                return Optional.empty();
            }
            long id = lastId.incrementAndGet();
            IO.println("taken " + id);
            IO.println("polling as " + Tenant.current());
            Thread.sleep(1); // the broker has handed over the message, and its response is on the way
            return Optional.of(new Message(id, String.valueOf(id)));
        }

        @Override
        public void acknowledge(Message message) {
            IO.println("done " + message.id());
        }

        @Override
        public void requeue(Message message) {
            IO.println("requeued " + message.id());
            IO.println("requeueing as " + Tenant.current());
        }
    }
}
