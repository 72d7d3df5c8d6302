package dev.braid.scope;

import static dev.braid.support.Blocking.awaitOrFail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests scopes that are cancelled by several threads at once, or by an external thread. */
class ScopeConcurrentCancelTest {

    private static final int ROUNDS = 5_000;
    private static final int CALLERS = 4;

    /** All the racing cancellations come from {@code scope.cancel}, so none of them may be thrown when the scope exits. */
    @Test
    void a_scope_exits_normally_regardless_of_which_concurrent_cancel_call_wins() throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            var first = new AtomicInteger();
            var arrived = new CountDownLatch(CALLERS);

            List<Fork<?>> forks = FanOut.unlimited().scope((Scope<RuntimeException> scope) -> IntStream.range(0, CALLERS)
                    .<Fork<?>>mapToObj(caller -> scope.forkRun(() -> {
                        arrived.countDown();
                        arrived.await();
                        if (scope.cancel(new CancelledException("caller " + caller))) {
                            first.incrementAndGet();
                        }
                        new CountDownLatch(1).await();
                    }))
                    .toList());

            assertThat(first).hasValue(1);
            assertThat(forks).allSatisfy(fork -> assertThat(fork.state()).isEqualTo(Fork.State.CANCELLED));
        }
    }

    /** The external thread cancels the queued forks one by one, and the running task does not wait for that thread to finish. */
    @Test
    void P1_all_forks_have_finished_on_scope_exit_even_if_another_thread_is_cancelling_them() throws Exception {
        CancellableContext context = Context.current().withCancel();
        List<Fork<?>> forks = new ArrayList<>();
        var ready = new CountDownLatch(1);
        Thread canceller = Thread.ofPlatform().start(() -> {
            awaitOrFail(ready);
            context.cancel();
        });

        assertThatThrownBy(() -> context.run(() -> FanOut.limit(1).scopeRun((Scope<RuntimeException> scope) -> {
                    forks.add(scope.forkRun(() -> {
                        ready.await();
                        while (!Context.current().isCancelled()) {
                            Thread.onSpinWait();
                        }
                    }));
                    for (int i = 0; i < 200_000; i++) {
                        forks.add(scope.forkRun(() -> {}));
                    }
                    ready.countDown();
                })))
                .isInstanceOf(CancelledException.class);
        long late = forks.stream().filter(fork -> !fork.state().isEnded()).count();
        canceller.join();

        assertThat(late).isZero();
    }
}
