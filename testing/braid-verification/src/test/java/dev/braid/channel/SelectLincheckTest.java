package dev.braid.channel;

import static dev.braid.verification.Linearizability.scenarios;

import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Options;
import org.jetbrains.lincheck.datastructures.StressOptions;
import org.junit.jupiter.api.Test;

/**
 * Checks the public blocking calls and selects against a sequential specification, using threads that really spin and park.
 *
 * <p>A final close ensures that no thread waits forever. {@link CallOrderVerifier} accepts any order of calls that explains their results,
 * so fairness is not covered.
 */
class SelectLincheckTest {

    /** A legitimate spin takes at most a few hundred iterations, so a loop that exceeds this bound is a livelock. */
    private static final int LONGEST_SPIN = 2_000;

    @Test
    void calls_on_a_rendezvous_channel_have_a_valid_order() {
        check(150, RendezvousChannel.class, RendezvousSpec.class);
    }

    @Test
    void calls_on_a_buffered_channel_have_a_valid_order() {
        check(150, BufferedChannel.class, BufferedSpec.class);
    }

    @Test
    void a_select_over_two_rendezvous_channels_performs_exactly_one_case() {
        check(80, TwoRendezvousChannels.class, RendezvousSpec.class);
    }

    @Test
    void a_select_over_two_buffered_channels_performs_exactly_one_case() {
        check(80, TwoBufferedChannels.class, BufferedSpec.class);
    }

    @Test
    void a_select_over_a_rendezvous_and_an_unlimited_channel_performs_exactly_one_case() {
        check(80, MixedChannels.class, MixedSpec.class);
    }

    private static void check(int invocations, Class<?> channels, Class<?> spec) {
        var model = new ModelCheckingOptions().iterations(scenarios(4)).invocationsPerIteration(invocations).threads(2).actorsPerThread(2);
        model.loopBound(LONGEST_SPIN);
        // The model checker can ignore the construction of a select, because no other thread can see the select yet.
        model.addGuarantee(ManagedStrategyGuaranteeKt.forClasses(Select.class.getName()).methods("of", "<init>").ignore());
        check(model, channels, spec);
        // Only the stress test can detect a lost wakeup, which shows up as a hang. The model checker lets parked threads wake spuriously.
        check(new StressOptions().iterations(scenarios(5)).invocationsPerIteration(100).threads(3).actorsPerThread(2), channels, spec);
    }

    private static void check(Options<?, ?> options, Class<?> channels, Class<?> spec) {
        options.minimizeFailedScenario(false); // minimizing could remove the final close, which would hang the scenario
        options.executionGenerator(ClosingPrograms.class).verifier(CallOrderVerifier.class).sequentialSpecification(spec);
        options.check(channels);
    }

    public static class RendezvousChannel extends OneChannel {
        public RendezvousChannel() {
            super(Channel.rendezvous());
        }
    }

    public static class BufferedChannel extends OneChannel {
        public BufferedChannel() {
            super(Channel.buffered(1));
        }
    }

    public static class TwoRendezvousChannels extends TwoChannels {
        public TwoRendezvousChannels() {
            super(Channel.rendezvous(), Channel.rendezvous());
        }
    }

    public static class TwoBufferedChannels extends TwoChannels {
        public TwoBufferedChannels() {
            super(Channel.buffered(1), Channel.buffered(2));
        }
    }

    public static class MixedChannels extends TwoChannels {
        public MixedChannels() {
            super(Channel.rendezvous(), Channel.unlimited());
        }
    }

    public static class RendezvousSpec extends TwoChannelsSpec {
        public RendezvousSpec() {
            super(0, 0);
        }
    }

    public static class BufferedSpec extends TwoChannelsSpec {
        public BufferedSpec() {
            super(1, 2);
        }
    }

    public static class MixedSpec extends TwoChannelsSpec {
        public MixedSpec() {
            super(0, Integer.MAX_VALUE);
        }
    }
}
