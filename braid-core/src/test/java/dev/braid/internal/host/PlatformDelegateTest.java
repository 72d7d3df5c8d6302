package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a platform thread is kept alive between its owner's calls, subject to a JVM-wide limit on idle threads. */
class PlatformDelegateTest {

    @Test
    void one_thread_runs_all_calls_and_exits_when_it_is_dismissed() throws InterruptedException {
        var delegate = new PlatformDelegate("test", () -> true);
        Thread first = threadOfCall(delegate);

        for (int call = 0; call < 300; call++) {
            assertThat(threadOfCall(delegate)).isSameAs(first);
        }
        delegate.dismiss();
        first.join();
    }

    @Test
    void the_thread_exits_if_no_further_call_is_expected() throws InterruptedException {
        var delegate = new PlatformDelegate("test", () -> false);
        Thread first = threadOfCall(delegate);
        first.join();

        assertThat(threadOfCall(delegate)).isNotSameAs(first);
    }

    @Test
    void an_error_is_thrown_to_the_owner_and_does_not_affect_the_next_call() {
        var delegate = new PlatformDelegate("test", () -> true);
        var error = new OutOfMemoryError();

        assertThatThrownBy(() -> delegate.call(() -> {
            throw error;
        })).isSameAs(error);

        assertThat(delegate.call(() -> {})).isTrue();
        delegate.dismiss();
    }

    @Test
    void at_most_256_idle_threads_are_kept_but_every_call_gets_a_thread() throws InterruptedException {
        List<PlatformDelegate> delegates = Stream.generate(() -> new PlatformDelegate("test", () -> true)).limit(260).toList();
        try {
            List<Thread> threads = delegates.stream().map(PlatformDelegateTest::threadOfCall).toList();

            // A dismissed thread looks idle until it is scheduled again, so only a second call shows which threads were kept.
            List<Thread> kept = delegates.stream().map(PlatformDelegateTest::threadOfCall).filter(threads::contains).toList();

            // Streams leaked by other tests count toward the same limit, so fewer than 256 threads may remain.
            assertThat(kept).hasSizeBetween(1, 256);
            for (Thread thread : threads) {
                if (!kept.contains(thread)) {
                    thread.join();
                }
            }
        } finally {
            delegates.forEach(PlatformDelegate::dismiss);
        }
    }

    private static Thread threadOfCall(PlatformDelegate delegate) {
        List<Thread> threads = new ArrayList<>();
        assertThat(ComputingThreads.runOnPlatform(delegate, () -> threads.add(Thread.currentThread()))).isTrue();
        return threads.getFirst();
    }
}
