package dev.braid.channel;

import static dev.braid.verification.Linearizability.scenarios;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.ThreadIdGen;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks abandoned waits against a sequential specification. Each blocking call is split into three nonblocking steps. The first step tries
 * to send or receive, and enqueues the thread if that is not possible. The second checks the outcome. The third abandons the wait, as a
 * thread does after an interrupt or a timeout.
 *
 * <p>The model is a FIFO queue of waiters, in which a thread that abandons its wait leaves the queue without transferring an element.
 * Spinning and parking are not covered.
 */
class AbandonedWaitLincheckTest {

    @Test
    void an_abandoned_wait_on_a_rendezvous_channel_transfers_no_element() {
        check(Rendezvous.class, RendezvousSpec.class);
    }

    @Test
    void an_abandoned_wait_on_a_buffered_channel_transfers_no_element() {
        check(One.class, OneSpec.class);
    }

    private static void check(Class<?> channel, Class<?> spec) {
        new ModelCheckingOptions()
                .iterations(scenarios(5))
                .invocationsPerIteration(250)
                .executionGenerator(AbandonedWaitGenerator.class)
                .sequentialSpecification(spec)
                .check(channel);
    }

    public static class Rendezvous extends StepwiseChannel {
        public Rendezvous() {
            super(Exchange.rendezvous());
        }
    }

    public static class RendezvousSpec extends StepwiseChannelSpec {
        public RendezvousSpec() {
            super(0);
        }
    }

    public static class One extends StepwiseChannel {
        public One() {
            super(Exchange.over(new RingBuffer(1)));
        }
    }

    public static class OneSpec extends StepwiseChannelSpec {
        public OneSpec() {
            super(1);
        }
    }

    /**
     * A channel whose blocking calls are split into nonblocking steps. While a thread is queued, its subsequent steps act on its queue
     * entry.
     */
    public abstract static class StepwiseChannel {
        private static final int THREADS = 8;

        private final Exchange exchange;
        private final @Nullable WaitEntry[] entries = new WaitEntry[THREADS];
        private final boolean[] isSender = new boolean[THREADS];

        StepwiseChannel(Exchange exchange) {
            this.exchange = exchange;
        }

        @Operation
        public String send(@Param(gen = ThreadIdGen.class) int thread, int element) {
            if (entries[thread] != null) {
                return giveUp(thread);
            }
            var entry = new WaitEntry(new ChannelWaiter(), 0, "sent " + element);
            Exchange.SendResult sent = exchange.sendOrQueue(entry);
            entries[thread] = sent == Exchange.SendResult.FULL ? entry : null;
            isSender[thread] = true;
            return sent.toString();
        }

        @Operation
        public String receive(@Param(gen = ThreadIdGen.class) int thread) {
            if (entries[thread] != null) {
                return look(thread);
            }
            var entry = new WaitEntry(new ChannelWaiter(), 0, null);
            Object element = exchange.receiveOrQueue(entry);
            entries[thread] = element == Exchange.NOTHING ? entry : null;
            isSender[thread] = false;
            return describe(element);
        }

        @Operation
        public String look(@Param(gen = ThreadIdGen.class) int thread) {
            WaitEntry entry = entries[thread];
            if (entry == null) {
                return "none";
            }
            return entry.waiter.claimedCase() >= 0 ? outcome(thread, entry) : "waits";
        }

        @Operation
        public String giveUp(@Param(gen = ThreadIdGen.class) int thread) {
            WaitEntry entry = entries[thread];
            if (entry == null) {
                return "none";
            }
            if (entry.waiter.await(this, 0, Exchange.startTime(0))) {
                return outcome(thread, entry);
            }
            entries[thread] = null;
            if (isSender[thread]) {
                exchange.removeSender(entry);
            } else {
                exchange.removeReceiver(entry);
            }
            return entry.queued ? "given up, and left in the queue" : "given up";
        }

        private String outcome(int thread, WaitEntry entry) {
            entries[thread] = null;
            return describe(Exchange.outcome(entry));
        }

        @Operation
        public String trySend(int element) {
            return exchange.trySend("sent " + element).toString();
        }

        @Operation
        public String tryReceive() {
            return describe(exchange.tryReceive());
        }

        @Operation(runOnce = true)
        public void close() {
            exchange.close(null);
        }

        private static String describe(Object element) {
            return element == Exchange.NOTHING ? "EMPTY" : element == Exchange.DRAINED ? "CLOSED" : (String) element;
        }
    }

    public abstract static class StepwiseChannelSpec {
        private final int capacity;
        private final ArrayDeque<String> buffer = new ArrayDeque<>();
        private final ArrayDeque<Integer> senders = new ArrayDeque<>();
        private final ArrayDeque<Integer> receivers = new ArrayDeque<>();
        private final Map<Integer, String> elements = new HashMap<>();
        private final Map<Integer, String> outcomes = new HashMap<>();
        private boolean closed;

        StepwiseChannelSpec(int capacity) {
            this.capacity = capacity;
        }

        public String send(int thread, int element) {
            if (outcomes.containsKey(thread)) {
                return giveUp(thread);
            }
            String sent = trySend(element);
            if (sent.equals("FULL")) {
                elements.put(thread, "sent " + element);
                outcomes.put(thread, "waits");
                senders.add(thread);
            }
            return sent;
        }

        public String receive(int thread) {
            if (outcomes.containsKey(thread)) {
                return look(thread);
            }
            String received = tryReceive();
            if (received.equals("EMPTY")) {
                outcomes.put(thread, "waits");
                receivers.add(thread);
            }
            return received;
        }

        public String look(int thread) {
            String outcome = outcomes.getOrDefault(thread, "none");
            if (!outcome.equals("waits")) {
                outcomes.remove(thread);
            }
            return outcome;
        }

        public String giveUp(int thread) {
            String outcome = look(thread);
            if (!outcome.equals("waits")) {
                return outcome;
            }
            outcomes.remove(thread);
            senders.remove(thread);
            receivers.remove(thread);
            return "given up";
        }

        public String trySend(int element) {
            if (closed) {
                return "CLOSED";
            }
            String sent = "sent " + element;
            Integer receiver = receivers.poll();
            if (receiver != null) {
                outcomes.put(receiver, sent);
                return "SENT";
            }
            return buffer.size() < capacity && buffer.add(sent) ? "SENT" : "FULL";
        }

        public String tryReceive() {
            Integer sender = senders.poll();
            if (sender != null) {
                String element = elements.getOrDefault(sender, "");
                buffer.add(element);
                outcomes.put(sender, element);
            }
            String first = buffer.poll();
            return first != null ? first : closed ? "CLOSED" : "EMPTY";
        }

        public void close() {
            if (closed) {
                return;
            }
            closed = true;
            senders.forEach(sender -> outcomes.put(sender, "CLOSED"));
            receivers.forEach(receiver -> outcomes.put(receiver, "CLOSED"));
            senders.clear();
            receivers.clear();
        }
    }
}
