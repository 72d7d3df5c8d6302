package dev.braid.scope;

import static dev.braid.support.Blocking.awaitOrFail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests forks that race with joining or exiting the scope. These forks come from a user-created thread that runs in the scope's context.
 * The scope does not wait for that thread.
 */
class LateForkTest {

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch mayFork = new CountDownLatch(1);
    private final AtomicReference<Fork<Integer>> fork = new AtomicReference<>();

    /** Uses a propagator to pause {@code fork} after the scope has accepted the call, but before the fork is registered. */
    private final FanOut crawl = FanOut.unlimited().withName("crawl").withPropagator(() -> {
        entered.countDown();
        awaitOrFail(mayFork);
        return () -> () -> {};
    });

    /**
     * Starts a thread, waits until it is paused inside {@code fork}, and returns the thread. Counting down {@link #mayFork} resumes the
     * thread.
     */
    private Thread startFork(Scope<RuntimeException> scope, TaskCallable<Integer, RuntimeException> call) throws InterruptedException {
        Context context = Context.current();
        Thread user = Thread.ofVirtual().start(() -> {
            try {
                context.run(() -> fork.set(scope.fork(call)));
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        });
        entered.await();
        return user;
    }

    @Test
    void P4_a_fork_that_is_registered_after_the_scope_has_finished_is_cancelled() throws InterruptedException {
        var ran = new CountDownLatch(1);

        Thread user = crawl.<Thread, RuntimeException>scope(scope -> startFork(scope, () -> {
            ran.countDown();
            return 1;
        }));
        mayFork.countDown();
        user.join();

        assertThat(fork.get().state()).isEqualTo(Fork.State.CANCELLED);
        assertThat(fork.get().cause())
                .get()
                .isInstanceOf(CancelledException.class)
                .extracting("message")
                .isEqualTo("crawl has finished");
        assertThat(fork.get().outcome()).isInstanceOf(Outcome.Cancelled.class);
        assertThat(ran.getCount()).as("the late fork must not run").isEqualTo(1);
    }

    @Test
    void a_fork_that_is_registered_after_a_join_has_no_result_until_the_next_join() throws InterruptedException {
        var running = new CountDownLatch(1);
        var done = new CountDownLatch(1);

        crawl.scopeRun(scope -> {
            Thread user = startFork(scope, () -> {
                running.countDown();
                awaitOrFail(done);
                return 1;
            });
            scope.join();
            mayFork.countDown();
            user.join();
            running.await();

            assertThatThrownBy(() -> fork.get().get())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("the scope has not been joined since the fork");
            assertThatThrownBy(() -> fork.get().outcome()).isInstanceOf(IllegalStateException.class);
            done.countDown();
            scope.join();
            assertThat(fork.get().get()).isEqualTo(1);
        });
    }

    // Events for observers

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());

    private Observer observer(Runnable whenForked) {
        return new Observer() {
            @Override
            public OfRun observe(Run run) {
                return new OfRun() {
                    @Override
                    public void taskForked() {
                        whenForked.run();
                        events.add("forked");
                    }

                    @Override
                    public OfTask taskStarted(Task task) {
                        events.add("started");
                        return OfTask.NOBODY;
                    }

                    @Override
                    public void ended(Summary summary) {
                        events.add("ended, not started: " + summary.notStarted().orElse(-1));
                    }
                };
            }
        };
    }

    @Test
    void observers_are_not_notified_of_a_fork_that_is_registered_after_the_scope_has_finished() throws InterruptedException {
        Thread user = crawl.withObserver(observer(() -> {})).<Thread, RuntimeException>scope(scope -> startFork(scope, () -> 1));
        mayFork.countDown();
        user.join();

        assertThat(fork.get().state()).isEqualTo(Fork.State.CANCELLED);
        assertThat(events).containsExactly("ended, not started: 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_ended_event_is_delayed_until_a_running_taskForked_callback_returns(boolean cancelled) throws InterruptedException {
        mayFork.countDown();
        var telling = new CountDownLatch(1);
        var received = new CountDownLatch(1);
        var atItsEnd = new CountDownLatch(1);
        FanOut observed = crawl.withObserver(observer(() -> {
            telling.countDown();
            awaitOrFail(received);
        }));

        Thread owner = Thread.ofVirtual().start(() -> {
            try {
                observed.<RuntimeException>scopeRun(scope -> {
                    startFork(scope, () -> 1);
                    telling.await();
                    if (cancelled) {
                        scope.cancel(new CancelledException("enough"));
                    }
                    atItsEnd.countDown();
                });
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
        });
        awaitOrFail(atItsEnd);
        while (owner.isAlive() && owner.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        received.countDown();
        owner.join();

        assertThat(events)
                .isEqualTo(
                        cancelled
                                ? List.of("forked", "ended, not started: 1")
                                : List.of("forked", "started", "ended, not started: 0"));
    }

    /**
     * A thread keeps forking while the scope finishes. The summary's count of unstarted tasks must equal the number of forks that were
     * reported to observers but never started.
     */
    @Test
    void every_taskForked_event_precedes_the_ended_event_and_is_counted_in_the_summary() throws InterruptedException {
        mayFork.countDown();
        var forkingThread = new AtomicReference<Thread>();

        crawl.withLimit(1).withObserver(observer(() -> {})).<RuntimeException>scopeRun(scope -> {
            Context context = Context.current();
            var first = new CountDownLatch(1);
            forkingThread.set(Thread.ofPlatform().start(() -> forkUntilScopeEnds(scope, context, first)));
            first.await();
            scope.cancel(new CancelledException("enough"));
        });
        forkingThread.get().join();

        long forked = events.stream().filter("forked"::equals).count();
        long started = events.stream().filter("started"::equals).count();
        assertThat(events).last().isEqualTo("ended, not started: " + (forked - started));
    }

    private static void forkUntilScopeEnds(Scope<RuntimeException> scope, Context context, CountDownLatch first) {
        try {
            context.run(() -> {
                while (true) {
                    scope.forkRun(() -> {});
                    first.countDown();
                }
            });
        } catch (IllegalStateException e) {
            assertThat(e).hasMessageContaining("the scope has finished");
        } catch (InterruptedException e) {
            throw new AssertionError("unexpected interrupt", e);
        }
    }
}
