package dev.braid.scope;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.CompletionQueue;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests consuming the results of a scope's forks in completion order, in a loop that may fork more tasks. */
class CompletionQueueTest {

    private static final FanOut CRAWL = FanOut.limit(4).withName("crawl");

    @Test
    void P7_results_arrive_in_completion_order() throws Exception {
        var mayEnd = new CountDownLatch(1);
        List<String> results = new ArrayList<>();

        CRAWL.scopeRun(scope -> {
            CompletionQueue<String, RuntimeException> queue = scope.completionQueue();
            queue.fork(() -> {
                mayEnd.await();
                return "slow";
            });
            queue.fork(() -> "quick");
            results.add(queue.next());
            mayEnd.countDown();
            results.add(queue.next());
        });

        assertThat(results).containsExactly("quick", "slow");
    }

    @Test
    void the_loop_can_fork_more_tasks_and_exits_when_all_forks_have_finished() throws Exception {
        List<Integer> visited = CRAWL.scope((Scope<RuntimeException> scope) -> {
            CompletionQueue<Integer, RuntimeException> queue = scope.completionQueue();
            List<Integer> numbers = new ArrayList<>();
            queue.fork(1, number -> number);
            while (queue.hasNext()) {
                int number = queue.next();
                numbers.add(number);
                if (number < 500) {
                    queue.fork(2 * number, next -> next);
                    queue.fork(2 * number + 1, next -> next);
                }
            }
            assertThatThrownBy(queue::next).isInstanceOf(NoSuchElementException.class);
            return numbers;
        });

        assertThat(visited).containsExactlyInAnyOrderElementsOf(IntStream.range(1, 1000).boxed().toList());
    }

    @Test
    void P2_the_loop_throws_the_first_failure() {
        List<String> results = new ArrayList<>();

        assertThatThrownBy(() -> CRAWL.scopeRun((Scope<IOException> scope) -> {
                    CompletionQueue<String, IOException> queue = scope.completionQueue();
                    queue.fork("/", page -> {
                        throw new IOException("HTTP 500");
                    });
                    queue.fork(() -> {
                        new CountDownLatch(1).await();
                        return "never";
                    });
                    while (queue.hasNext()) {
                        results.add(queue.next());
                    }
                    results.add("the loop has ended without an exception");
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("HTTP 500");
        assertThat(results).isEmpty();
    }

    @Test
    void tolerated_failures_are_omitted_from_the_results() throws Exception {
        List<Integer> results = new ArrayList<>();

        CRAWL.toleratingAll().scopeRun((Scope<IOException> scope) -> {
            CompletionQueue<Integer, IOException> queue = scope.completionQueue();
            for (int number = 0; number < 10; number++) {
                queue.fork(number, given -> {
                    if (given % 2 == 1) {
                        throw new IOException("odd");
                    }
                    return given;
                });
            }
            while (queue.hasNext()) {
                results.add(queue.next());
            }
        });

        assertThat(results).containsExactlyInAnyOrder(0, 2, 4, 6, 8);
    }

    @Test
    void P9_partial_results_are_kept_at_the_deadline() throws Exception {
        var host = new ManualHost();
        List<String> results = new ArrayList<>();

        host.run(() -> CRAWL.withTimeout(ofSeconds(10)).withPartialOnDeadline().scopeRun(scope -> {
            CompletionQueue<String, RuntimeException> queue = scope.completionQueue();
            queue.fork(() -> "quick");
            while (queue.hasNext()) {
                results.add(queue.next());
                if (results.size() == 1) {
                    queue.fork(() -> {
                        host.advance(ofSeconds(10));
                        new CountDownLatch(1).await();
                        return "never";
                    });
                }
            }
        }));

        assertThat(results).containsExactly("quick");
    }

    @Test
    void P5_an_interrupt_while_the_block_waits_cancels_the_forks() {
        var ended = new AtomicBoolean();

        assertThatThrownBy(() -> CRAWL.scopeRun(scope -> {
                    CompletionQueue<String, RuntimeException> queue = scope.completionQueue();
                    var begun = new CountDownLatch(1);
                    queue.fork(() -> {
                        try {
                            begun.countDown();
                            new CountDownLatch(1).await();
                            return "never";
                        } finally {
                            ended.set(true);
                        }
                    });
                    begun.await();
                    Thread.currentThread().interrupt();
                    try {
                        queue.hasNext();
                    } finally {
                        assertThat(ended).isTrue();
                    }
                }))
                .isInstanceOf(InterruptedException.class);
    }

    @Test
    void results_that_the_block_does_not_take_are_closed() throws Exception {
        List<String> closed = new CopyOnWriteArrayList<>();

        List<AutoCloseable> taken = CRAWL.closingDiscarded().scope(scope -> {
            CompletionQueue<AutoCloseable, RuntimeException> queue = scope.completionQueue();
            for (String page : List.of("a", "b", "c")) {
                queue.fork(() -> () -> closed.add(page));
            }
            List<AutoCloseable> results = List.of(queue.next());
            scope.join();
            assertThat(queue.hasNext()).isTrue();
            return results;
        });

        assertThat(closed).hasSize(2);
        taken.getFirst().close();
        assertThat(closed).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void a_task_may_not_read_from_the_queue() {
        assertThatThrownBy(() -> CRAWL.scopeRun(scope -> {
                    CompletionQueue<String, RuntimeException> queue = scope.completionQueue();
                    scope.forkRun(queue::hasNext);
                    scope.join();
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("called by a task of the scope");
    }

    /** Forks 300 tasks that return immediately, then takes one result per second. Fails if the loop yields more than three results. */
    private static void takeSlowly(Scope<RuntimeException> scope, Runnable afterThird) throws InterruptedException {
        CompletionQueue<Integer, RuntimeException> queue = scope.completionQueue();
        IntStream.range(0, 300).forEach(i -> queue.fork(() -> i));
        for (int taken = 1; queue.hasNext(); taken++) {
            assertThat(taken).as("results taken").isLessThanOrEqualTo(3);
            queue.next();
            if (taken < 3) {
                Simulation.sleep(1);
            } else {
                afterThird.run();
            }
        }
    }

    @Test
    void P9_the_deadline_aborts_the_loop_even_if_results_are_queued() {
        Simulation.inFewSchedules(simulation -> assertThatThrownBy(() -> FanOut.limit(8)
                        .withTimeout(ofSeconds(5))
                        .scopeRun((Scope<RuntimeException> scope) -> takeSlowly(scope, () -> simulation.sleepUninterruptibly(9))))
                .isInstanceOf(DeadlineExceededException.class));
    }

    @Test
    void cancellation_aborts_the_loop_even_if_results_are_queued() {
        Simulation.inFewSchedules(_ -> {
            CancellableContext request = Context.current().withCancel();

            assertThatThrownBy(() -> request.run(
                            () -> FanOut.limit(8).scopeRun((Scope<RuntimeException> scope) -> takeSlowly(scope, request::cancel))))
                    .isInstanceOf(CancelledException.class);
        });
    }

    @Test
    void an_interrupt_aborts_the_loop_even_if_results_are_queued() {
        Simulation.inFewSchedules(_ -> assertThatThrownBy(() -> FanOut.limit(8)
                        .scopeRun((Scope<RuntimeException> scope) -> takeSlowly(scope, () -> Thread.currentThread().interrupt())))
                .isInstanceOf(InterruptedException.class));
    }

    @Test
    void P2_a_failure_aborts_the_loop_even_if_results_are_queued() {
        Simulation.inFewSchedules(simulation -> {
            assertThatThrownBy(() -> FanOut.limit(8).scopeRun((Scope<RuntimeException> scope) -> takeSlowly(scope, () -> {
                        scope.forkRun(() -> {
                            throw new IllegalStateException("disk on fire");
                        });
                        simulation.sleepUninterruptibly(1);
                    })))
                    .hasMessage("disk on fire");
        });
    }

    @Test
    void P8_a_scope_does_not_retain_a_queue_that_the_block_has_dropped() throws Exception {
        FanOut.limit(1).closingDiscarded().scopeRun((Scope<RuntimeException> scope) -> {
            var queue = new WeakReference<>(scope.completionQueue());

            for (int tries = 0; tries < 100 && queue.get() != null; tries++) {
                System.gc();
            }

            assertThat(queue.get()).isNull();
        });
    }
}
