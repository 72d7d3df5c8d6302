package dev.braid.channel;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.host.SystemHost;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/**
 * Threads that wait for a spin lock must not starve the lock's holder. The holder may need a carrier thread in order to release the lock.
 */
class SpinLockTest {

    @Test
    void interrupted_waiters_free_their_carriers_and_stay_interrupted() throws InterruptedException {
        int count = SystemHost.INSTANCE.carriers() + 1;
        var started = new CountDownLatch(count);
        List<TestThread<Boolean>> waiters = new ArrayList<>();
        var lock = new SpinLock();

        lock.lock();
        try {
            for (int i = 0; i < count; i++) {
                waiters.add(TestThread.run(ThreadKind.VIRTUAL, () -> {
                    started.countDown();
                    Thread.currentThread().interrupt();
                    lock.lock();
                    lock.unlock();
                }));
            }
            assertThat(started.await(1, MINUTES)).as("all waiters must get a carrier thread within a minute").isTrue();
        } finally {
            lock.unlock();
        }

        assertThat(waiters).allMatch(TestThread::returned).allMatch(TestThread::wasInterrupted);
    }
}
