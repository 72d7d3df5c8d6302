package dev.braid.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.AsyncLoadingCache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.braid.Context;
import dev.braid.FanOut;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Tests the pitfalls of shared cache loads. */
class SharedFuturesTest {

    private static final FanOut POLICY = FanOut.limit(1);

    private final Queue<Runnable> pendingLoads = new ConcurrentLinkedQueue<>();
    private final AsyncLoadingCache<String, Integer> caffeine = Caffeine.newBuilder().executor(pendingLoads::add).buildAsync(_ -> 42);
    private final Cache<String, Integer> guava = CacheBuilder.newBuilder().build();
    private final FutureTask<Integer> guavaWaiter = new FutureTask<>(() -> guava.get("tea", () -> -1));

    @Test
    void awaiting_a_cached_future_cancels_it_for_other_requests() throws Exception {
        CompletableFuture<Integer> otherRequest = caffeine.get("tea");

        CancelledTask.run(POLICY, cancel -> {
            cancel.run();
            Context.await(caffeine.get("tea"));
        });

        assertThat(otherRequest).isCancelled();
    }

    @Test
    void awaiting_a_copy_leaves_the_cached_future_running() throws Exception {
        CompletableFuture<Integer> otherRequest = caffeine.get("tea");

        CancelledTask.run(POLICY, cancel -> {
            cancel.run();
            Context.await(caffeine.get("tea").copy());
        });
        pendingLoads.forEach(Runnable::run);

        assertThat(otherRequest).isCompletedWithValue(42);
    }

    @Test
    void interrupting_a_guava_load_fails_other_requests() throws Exception {
        CancelledTask.run(POLICY, cancel -> guava.get("tea", () -> loadWithWaiter(cancel)));

        assertThatThrownBy(guavaWaiter::get).hasRootCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void a_shielded_guava_load_serves_other_requests() throws Exception {
        CancelledTask.run(POLICY, cancel -> Context.shielded().call(() -> guava.get("tea", () -> loadWithWaiter(cancel))));

        assertThat(guavaWaiter.get()).isEqualTo(42);
    }

    /** Loads a value, and is cancelled once another request is waiting for it. */
    private int loadWithWaiter(Runnable cancel) throws InterruptedException {
        Thread waiter = Thread.ofPlatform().start(guavaWaiter);
        while (!(LockSupport.getBlocker(waiter) instanceof Future<?>)) {
            Thread.sleep(1);
        }
        cancel.run();
        Thread.sleep(1); // interruptible work
        return 42;
    }
}
