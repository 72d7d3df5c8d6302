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
 * Tests a race during cancellation. A task that starts while its run is being cancelled tells the members to stop the run. The members'
 * responses may arrive before the caller has interrupted the local threads that wait for the other tasks. Even then, an
 * {@code InterruptedException} from a member must not count as a failure.
 */
class CancelOvertakesInterruptTest {

    private static final String CANCELLER = "canceller";

    @VirtualTimeTest(schedules = 20)
    void P6_a_task_counts_as_cancelled_if_its_member_stops_it_before_the_local_thread_is_interrupted() throws Exception {
        var observer = new RecordingObserver();
        RemoteFanOut calls = CALLS.withObserver(observer)
                .withLimitPer(number -> number, 1) // ensures that the affinity function is called only from the task itself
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

    /** Returns a host that pauses the cancelling thread at every point where threads may switch. */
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
