package dev.braid.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Scope;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A canceller interrupts tasks one by one, so a task can find its run cancelled before its own interrupt arrives. */
class DelayedInterruptTest {

    private final CountDownLatch reading = new CountDownLatch(1);
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Semaphore mayClose = new Semaphore(0);

    /** Holds up the thread that interrupts its reader. */
    private final class SlowToClose extends AbstractInterruptibleChannel {

        Object read() throws Exception {
            begin();
            try {
                reading.countDown();
                closing.await();
                return "read";
            } finally {
                end(true);
            }
        }

        @Override
        protected void implCloseChannel() {
            closing.countDown();
            mayClose.acquireUninterruptibly();
        }
    }

    @Test
    void P5_a_nested_call_throws_InterruptedException_even_if_the_canceller_is_delayed() {
        var started = new CountDownLatch(1);
        var thrownInTask = new AtomicReference<Throwable>();

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().threadPerTask().scope((Scope<Exception> scope) -> {
            scope.fork(() -> {
                try {
                    started.countDown();
                    closing.await();
                    thrownInTask.set(catchThrowable(() -> FanOut.unlimited().map(List.of(1), n -> n)));
                    return "nested";
                } finally {
                    mayClose.release();
                }
            });
            started.await();
            scope.fork(new SlowToClose()::read); // newer threads are interrupted first
            reading.await();
            throw new IllegalStateException("no");
        }));

        assertThat(thrown).hasMessage("no");
        assertThat(thrownInTask.get()).isInstanceOf(InterruptedException.class);
    }
}
