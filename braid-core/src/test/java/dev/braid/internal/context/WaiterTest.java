package dev.braid.internal.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that a signal wakes a task that is blocked on a {@link Waiter}. */
class WaiterTest {

    private final AtomicReference<@Nullable Waiter> waiting = new AtomicReference<>();
    private final AtomicBoolean signaled = new AtomicBoolean();

    private void signalOnce() {
        Waiter waiter = waiting.get();
        if (waiter != null && signaled.compareAndSet(false, true)) {
            waiter.signal();
        }
    }

    /** Yielding the carrier also parks the thread, so yielding could consume the single unpark that the signal sends. */
    @Test
    void P4_a_signal_that_arrives_while_the_task_yields_is_not_lost() throws Exception {
        var host = new ManualHost() {
            private final AtomicLong worked = new AtomicLong();

            @Override
            public long workNanos() {
                return worked.addAndGet(1_000_000_000); // so that yielding is always due
            }

            @Override
            public void giveWay(long nanos) {
                signalOnce();
                super.giveWay(nanos);
            }
        };
        var task = new AtomicReference<@Nullable Thread>();
        Thread signaller = Thread.ofVirtual().start(() -> {
            while (waiting.get() == null || LockSupport.getBlocker(task.get()) != waiting.get()) {
                LockSupport.parkNanos(1_000_000);
            }
            signalOnce();
        });

        host.run(() -> FanOut.limit(1).forEach(List.of(1), _ -> {
            Context.current().throwIfCancelled(); // starts the task's time slice
            Waiter waiter = new Waiter();
            task.set(Thread.currentThread());
            waiting.set(waiter);
            waiter.await();
        }));

        signaller.join();
        assertThat(signaled).isTrue();
    }
}
