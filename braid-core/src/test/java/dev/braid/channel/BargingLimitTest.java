package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.host.Spinner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that barging cannot starve queued threads. The limit is tested directly, because real threads in a test never wait long enough to
 * reveal starvation.
 */
class BargingLimitTest {

    @Test
    void barging_is_refused_once_after_every_32_barges() {
        var limit = new BargingLimit();
        for (int turn = 0; turn < 3; turn++) {
            for (int i = 0; i < BargingLimit.MAX_BARGES; i++) {
                assertThat(limit.tryBarge()).isTrue();
            }
            assertThat(limit.tryBarge()).isFalse();
        }
    }

    @Test
    void a_spinning_receiver_barges_at_most_32_times_in_a_row() {
        var spin = new Spinner();

        assertThat(maxInARow(slot -> slot.receive(spin))).isLessThanOrEqualTo(BargingLimit.MAX_BARGES);
    }

    @Test
    void a_receiver_that_does_not_spin_barges_at_most_32_times_in_a_row() {
        assertThat(maxInARow(RendezvousSlot::tryReceive)).isLessThanOrEqualTo(BargingLimit.MAX_BARGES);
    }

    /** Returns the maximum number of consecutive elements that a receiver takes from the slot while a sender is waiting in the queue. */
    private static int maxInARow(Function<RendezvousSlot, @Nullable Object> receive) {
        var senders = new ChannelWaitQueue();
        var slot = new RendezvousSlot(Exchange.rendezvous(), senders, new ChannelWaitQueue());
        senders.add(entry());
        var stop = new AtomicBoolean();
        TestThread<Boolean> busy = TestThread.run(ThreadKind.PLATFORM, () -> {
            var spin = new Spinner();
            while (!stop.get()) {
                slot.send("element", spin);
            }
        });
        int inARow = 0;
        int maxInARow = 0;

        for (int received = 0; received < 10_000; ) {
            if (!slot.mayReceive()) {
                Thread.onSpinWait();
            } else if (receive.apply(slot) != null) {
                received++;
                inARow++;
                maxInARow = Math.max(maxInARow, inARow);
            } else {
                inARow = 0;
            }
        }
        stop.set(true);
        busy.join();
        return maxInARow;
    }

    private static WaitEntry entry() {
        return new WaitEntry(new ChannelWaiter(), 0, "element");
    }
}
