package dev.braid.channel;

import static dev.braid.verification.Linearizability.scenarios;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Options;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Test;

/**
 * Checks sends, receives, {@code trySend}, {@code tryReceive}, both ways to close, {@code isClosed} and {@code size} on each kind of
 * channel. The model is {@link SuspendableChannelSpec}: waiters are served in order, and each waiter is resumed by the call that serves it.
 *
 * <p>Calls wait as suspended coroutines, so spinning and parking are not covered. In return, this test detects lost wakeups. Tests with
 * real threads detect a lost wakeup only by hanging in stress mode, because the model checker lets a parked thread wake spuriously.
 *
 * <p>The channel tests use two threads with two or three calls each, because the checker reaches too few interleavings of longer programs.
 * These short programs never fill a segment of an unlimited channel, so only {@code HandOverStress} covers the link between segments.
 */
class ChannelLincheckTest {

    @Test
    void a_rendezvous_channel_is_linearizable() {
        check(RendezvousChannel.class, RendezvousSpec.class);
    }

    @Test
    void a_channel_with_a_buffer_of_one_is_linearizable() {
        check(OneElementChannel.class, OneElementSpec.class);
    }

    @Test
    void a_channel_with_a_buffer_of_two_is_linearizable() {
        check(TwoElementChannel.class, TwoElementSpec.class);
    }

    @Test
    void an_unlimited_channel_is_linearizable() {
        check(UnlimitedChannel.class, UnlimitedSpec.class);
    }

    private static void check(Class<?> channel, Class<?> spec) {
        // Use short scenarios, so that the model checker covers many interleavings of each scenario. The stress test has time for longer
        // scenarios.
        check(new ModelCheckingOptions().invocationsPerIteration(120).iterations(scenarios(5)).threads(2).actorsPerThread(2), channel, spec);
        check(new StressOptions().invocationsPerIteration(100).iterations(scenarios(4)).threads(3).actorsPerThread(3), channel, spec);
    }

    private static void check(Options<?, ?> options, Class<?> channel, Class<?> spec) {
        options.actorsBefore(2).executionGenerator(SuspendablePrograms.class).sequentialSpecification(spec);
        options.check(channel);
    }

    public static class RendezvousChannel extends SuspendableChannel {
        public RendezvousChannel() {
            super(Exchange.rendezvous());
        }
    }

    public static class RendezvousSpec extends SuspendableChannelSpec {
        public RendezvousSpec() {
            super(0);
        }
    }

    public static class OneElementChannel extends SuspendableChannel {
        public OneElementChannel() {
            super(Exchange.over(new RingBuffer(1)));
        }
    }

    public static class OneElementSpec extends SuspendableChannelSpec {
        public OneElementSpec() {
            super(1);
        }
    }

    public static class TwoElementChannel extends SuspendableChannel {
        public TwoElementChannel() {
            super(Exchange.over(new RingBuffer(2)));
        }
    }

    public static class TwoElementSpec extends SuspendableChannelSpec {
        public TwoElementSpec() {
            super(2);
        }
    }

    public static class UnlimitedChannel extends SuspendableChannel {
        public UnlimitedChannel() {
            super(Exchange.over(new SegmentedBuffer()));
        }
    }

    public static class UnlimitedSpec extends SuspendableChannelSpec {
        public UnlimitedSpec() {
            super(Integer.MAX_VALUE);
        }
    }
}
