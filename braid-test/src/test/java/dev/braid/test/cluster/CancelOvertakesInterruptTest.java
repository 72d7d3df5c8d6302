package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.Outcome;
import dev.braid.engine.RemoteFanOut;
import dev.braid.internal.host.Host;
import dev.braid.test.RecordingObserver;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/**
 * A task that begins while its run is being cancelled ends the run at the members. They may answer before the cancel has reached the threads
 * of the other tasks at the caller; the InterruptedException from a member is no failure then.
 */
class CancelOvertakesInterruptTest {

    private static final String CANCELLER = "canceller";

    @VirtualTimeTest(schedules = 20)
    void P6_a_task_that_its_member_ends_before_its_thread_is_interrupted_is_cancelled() throws Exception {
        var observer = new RecordingObserver();
        RemoteFanOut calls = CALLS.withObserver(observer)
                .withLimitPer(number -> number, 1) // so that only the task itself calls the affinity function
                .on(TestCluster.of("a"))
                .withAffinity(CancelOvertakesInterruptTest::holdSecond);
        var context = ScopedValue.where(Host.CURRENT, withSlowCanceller(Host.CURRENT.get())).call(() -> Context.current().withCancel());
        Thread canceller = BackgroundThread.startAfter(ofSeconds(1), context::cancel);
        canceller.setName(CANCELLER);

        assertThatThrownBy(() -> context.run(() -> calls.forEach(numbers(2), _ -> new CountDownLatch(1).await())))
                .isInstanceOf(CancelledException.class);

        canceller.join();
        assertThat(observer.recording().outcomes()).hasSize(2).hasOnlyElementsOfType(Outcome.Cancelled.class);
    }

    /** Keeps the second task from being sent until its run is cancelled. */
    private static Integer holdSecond(Integer number) {
        while (number == 1 && !Context.current().isCancelled()) {
            pause(1);
        }
        return number;
    }

    /** Returns a host on which the canceller stands still wherever threads may switch. */
    private static Host withSlowCanceller(Host host) {
        return (Host) Proxy.newProxyInstance(Host.class.getClassLoader(), new Class<?>[] {Host.class}, (_, method, arguments) -> {
            if (method.getName().equals("mayYield") && Thread.currentThread().getName().equals(CANCELLER)) {
                pause(100);
            }
            return method.invoke(host, arguments);
        });
    }

    private static void pause(long millis) {
        Thread thread = Thread.currentThread();
        Host.CURRENT.get().schedule(ofMillis(millis).toNanos(), () -> LockSupport.unpark(thread));
        LockSupport.park();
    }
}
