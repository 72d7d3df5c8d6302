package dev.braid.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.TaskFunction;
import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.limit.PermitContext;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests permits that several calls share: their accounting, fairness and behavior under cancellation. */
class PermitsTest {

    private static final FanOut ALL = FanOut.unlimited();

    private final List<String> order = Collections.synchronizedList(new ArrayList<>());

    /**
     * Starts a thread that acquires permits, records {@code name}, and holds the permits until {@code end} opens. Returns once the thread
     * is queued.
     */
    private Thread startWaiting(Permits permits, String name, CountDownLatch end) {
        int before = permits.waiting();
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                permits.run(() -> {
                    order.add(name);
                    end.await();
                });
            } catch (InterruptedException e) {
                order.add(name + " interrupted");
            }
        });
        awaitWaiting(permits, before + 1);
        return thread;
    }

    private static void awaitWaiting(Permits permits, int number) {
        while (permits.waiting() != number) {
            LockSupport.parkNanos(1_000_000); // park rather than spin, so that a failing test does not starve other tests of carriers
        }
    }

    @Test
    void P8_concurrent_calls_never_exceed_the_total_number_of_permits() throws InterruptedException {
        Permits permits = Permits.of(3);
        var held = new AtomicInteger();
        var peak = new AtomicInteger();
        FanOut light = ALL.withPermits(permits);
        FanOut heavy = ALL.withPermits(permits.weighing(2));

        ALL.forEach(List.of(1, 2, 1, 2), weight -> (weight == 1 ? light : heavy)
                .forEach(IntStream.range(0, 200).boxed(), task -> {
                    peak.accumulateAndGet(held.addAndGet(weight), Math::max);
                    Thread.yield();
                    held.addAndGet(-weight);
                }));

        assertThat(peak.get()).isLessThanOrEqualTo(3);
        assertThat(permits.available()).isEqualTo(3);
    }

    @Test
    void permits_are_granted_in_arrival_order() throws InterruptedException {
        Permits permits = Permits.of(1);
        var end = new CountDownLatch(0);
        List<Thread> threads = new ArrayList<>();

        permits.run(() -> {
            for (String name : List.of("a", "b", "c", "d")) {
                threads.add(startWaiting(permits, name, end));
            }
        });
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(order).containsExactly("a", "b", "c", "d");
    }

    @Test
    void all_views_of_shared_permits_report_the_same_numbers() throws InterruptedException {
        Permits permits = Permits.of(3);
        Permits heavy = permits.withName("connections").weighing(2);

        heavy.run(() -> {
            Thread waiter = startWaiting(heavy, "waiter", new CountDownLatch(0));
            assertThat(List.of(permits.total(), permits.available(), permits.waiting())).containsExactly(3, 1, 1);
            assertThat(List.of(heavy.total(), heavy.available(), heavy.waiting())).containsExactly(3, 1, 1);
            waiter.interrupt();
            waiter.join();
        });

        assertThat(List.of(heavy.total(), heavy.available(), heavy.waiting())).containsExactly(3, 3, 0);
    }

    @Test
    void a_request_for_many_permits_is_not_overtaken_by_later_smaller_ones() throws InterruptedException {
        Permits permits = Permits.of(3);
        var endOfHeavy = new CountDownLatch(1);
        var end = new CountDownLatch(0);
        List<Thread> threads = new ArrayList<>();

        permits.run(() -> {
            threads.add(startWaiting(permits.weighing(3), "heavy", endOfHeavy));
            threads.add(startWaiting(permits, "light", end));
            assertThat(permits.available()).as("free permits, which are kept for the first waiter").isEqualTo(2);
            assertThat(order).isEmpty();
        });
        while (order.isEmpty()) {
            Thread.onSpinWait();
        }
        assertThat(order).containsExactly("heavy");
        assertThat(permits.available()).isZero();
        endOfHeavy.countDown();
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(order).containsExactly("heavy", "light");
        assertThat(permits.available()).isEqualTo(3);
    }

    @Test
    void released_permits_are_saved_for_the_first_waiter_until_it_has_enough() throws InterruptedException {
        Permits permits = Permits.of(3);
        var end = new CountDownLatch(0);
        List<Thread> threads = new ArrayList<>();

        permits.run(() -> {
            var other = new CountDownLatch(1);
            Thread holder = Thread.ofVirtual().start(() -> hold(permits, other));
            while (permits.available() != 1) {
                Thread.onSpinWait();
            }
            threads.add(startWaiting(permits.weighing(3), "heavy", end));
            threads.add(startWaiting(permits, "light", end));
            other.countDown();
            holder.join();
            assertThat(permits.available()).isEqualTo(2);
            assertThat(permits.waiting()).isEqualTo(2);
        });
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(order).containsExactly("heavy", "light");
    }

    private static void hold(Permits permits, CountDownLatch end) {
        try {
            permits.run(end::await);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void P4_a_permit_granted_to_a_waiter_that_is_being_cancelled_is_released() throws InterruptedException {
        Permits permits = Permits.of(1);
        var context = new CancellableContextNode(CurrentContext.node());
        PermitContext held = AttemptAccess.PERMITS.get().apply(permits).acquire(CurrentContext.node(), "task", () -> "policy");
        // Releases the permit on the cancelling thread, after the context's cause is set but before the waiter is woken.
        Context.Registration given = context.onCancelled(held::close);

        Thread waiter = Thread.ofVirtual().start(() -> order.add(String.valueOf(catchThrowable(
                        () -> context.run(() -> permits.run(() -> order.add("ran")))))));
        awaitWaiting(permits, 1);
        context.cancel();
        waiter.join();
        given.close();

        assertThat(order).hasSize(1).allMatch(end -> end.startsWith("dev.braid.CancelledException"));
        assertThat(permits.available()).isEqualTo(1);
    }

    @Test
    void P4_interrupting_the_first_waiter_lets_the_next_waiter_acquire_permits() throws InterruptedException {
        Permits permits = Permits.of(2);
        var end = new CountDownLatch(0);

        permits.run(() -> {
            Thread heavy = startWaiting(permits.weighing(2), "heavy", end);
            Thread light = startWaiting(permits, "light", end);
            heavy.interrupt();
            heavy.join();
            light.join();
        });

        assertThat(order).containsExactlyInAnyOrder("heavy interrupted", "light");
        assertThat(permits.available()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P4_a_cancelled_wait_takes_no_permit(boolean interrupts) throws InterruptedException {
        Permits permits = Permits.of(1);
        FanOut policy = interrupts ? ALL : ALL.withoutInterrupts();
        var ran = new AtomicInteger();

        // Create the context outside the block, so that the run does not count as nested in the permit's holder.
        CancellableContext context = Context.current().withCancel();
        permits.run(() -> {
            var reason = new IOException("disk on fire");
            Thread canceller = Thread.ofVirtual().start(() -> {
                awaitWaiting(permits, 20);
                context.cancel(reason);
            });

            Throwable thrown = catchThrowable(() -> context.run(() ->
                    policy.withPermits(permits).forEach(IntStream.range(0, 20).boxed(), i -> ran.incrementAndGet())));

            assertThat(thrown).isInstanceOf(CancelledException.class).hasCause(reason);
            canceller.join();
            assertThat(permits.waiting()).isZero();
            assertThat(permits.available()).isZero();
        });
        assertThat(ran).hasValue(0);
        assertThat(permits.available()).isEqualTo(1);
    }

    @Test
    void P4_a_cancelled_caller_takes_no_permit_even_if_some_are_free() throws InterruptedException {
        Permits permits = Permits.of(1);
        CancellableContext context = Context.current().withCancel();
        context.cancel();

        context.run(() -> assertThatThrownBy(() -> permits.run(() -> order.add("ran"))).isInstanceOf(CancelledException.class));

        assertThat(order).isEmpty();
        assertThat(permits.available()).isEqualTo(1);
    }

    @Test
    void P4_no_permit_is_lost_when_a_grant_races_with_cancellation() throws InterruptedException {
        Permits permits = Permits.of(2);
        for (int round = 0; round < 1_000; round++) {
            CancellableContext context = Context.current().withCancel();
            var started = new CountDownLatch(1);
            Thread canceller = Thread.ofVirtual().start(() -> {
                try {
                    started.await();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
                context.cancel();
            });

            var _ = catchThrowable(() -> context.run(() -> ALL.withPermits(permits).forEach(IntStream.range(0, 8).boxed(), task -> {
                started.countDown();
                Thread.yield();
            })));
            canceller.join();

            assertThat(permits.available()).isEqualTo(2);
            assertThat(permits.waiting()).isZero();
        }
    }

    @Test
    void all_permits_are_released_after_many_concurrent_requests_and_cancellations() throws InterruptedException {
        Permits permits = Permits.of(5);
        var held = new AtomicInteger();

        ALL.forEach(IntStream.range(0, 64).boxed(), thread -> {
            var random = new Random(Seeds.derive("requests " + thread));
            for (int i = 0; i < 200; i++) {
                int weight = random.nextInt(1, 6);
                CancellableContext context = Context.current().withCancel();
                Thread canceller = random.nextInt(4) == 0 ? Thread.ofVirtual().start(context::cancel) : null;
                try {
                    context.run(() -> permits.weighing(weight).run(() -> {
                        assertThat(held.addAndGet(weight)).isLessThanOrEqualTo(5);
                        Thread.yield();
                        held.addAndGet(-weight);
                    }));
                } catch (CancelledException e) {
                    assertThat(canceller).isNotNull();
                }
                if (canceller != null) {
                    canceller.join();
                }
            }
        });

        assertThat(permits.available()).isEqualTo(5);
        assertThat(permits.waiting()).isZero();
    }

    // tryCall and tryRun

    @Test
    void P8_tryCall_runs_the_block_if_permits_are_free_and_the_fallback_otherwise() throws Exception {
        Permits permits = Permits.of(3);
        Permits heavy = permits.weighing(2);

        assertThat(heavy.tryCall(permits::available, () -> -1)).isEqualTo(1);
        permits.weighing(2).run(() -> {
            assertThat(heavy.tryCall(() -> "block", () -> "otherwise, " + permits.available())).isEqualTo("otherwise, 1");
            assertThat(permits.tryRun(() -> order.add("ran"))).isTrue();
            assertThat(heavy.tryRun(() -> order.add("never"))).isFalse();
        });

        assertThat(order).containsExactly("ran");
        assertThat(permits.available()).isEqualTo(3);
    }

    @Test
    void tryCall_does_not_overtake_a_waiting_request() throws InterruptedException {
        Permits permits = Permits.of(3);

        permits.run(() -> {
            Thread heavy = startWaiting(permits.weighing(3), "heavy", new CountDownLatch(0));
            assertThat(permits.available()).isEqualTo(2);
            assertThat(permits.tryRun(() -> order.add("overtook"))).isFalse();
            heavy.interrupt();
            heavy.join();
            assertThat(permits.tryRun(() -> order.add("ran"))).isTrue();
        });

        assertThat(order).containsExactly("heavy interrupted", "ran");
    }

    @Test
    void tryCall_propagates_exceptions_from_either_block_and_releases_its_permits() {
        Permits permits = Permits.of(1);

        assertThatThrownBy(() -> permits.tryCall(
                        () -> {
                            throw new IOException("disk on fire");
                        },
                        () -> 1))
                .isInstanceOf(IOException.class);
        assertThat(permits.available()).isEqualTo(1);
        assertThatThrownBy(() -> permits.run(() -> permits.tryCall(() -> 1, () -> {
                    throw new IllegalStateException("busy");
                })))
                .hasMessage("busy");
    }

    @Test
    void P3_in_a_cancelled_context_neither_block_of_tryCall_runs() {
        Permits permits = Permits.of(1);
        CancellableContext context = Context.current().withCancel();
        context.cancel();

        assertThatThrownBy(() -> context.run(() -> permits.tryCall(() -> order.add("ran"), () -> order.add("ran otherwise"))))
                .isInstanceOf(CancelledException.class);

        assertThat(order).isEmpty();
        assertThat(permits.available()).isEqualTo(1);
    }

    // Resizing

    /** Returns the numbers of total, used and available permits, followed by the number of waiting requests. */
    private static List<Integer> numbers(Permits permits) {
        return List.of(permits.total(), permits.inUse(), permits.available(), permits.waiting());
    }

    @Test
    void growing_the_pool_serves_waiting_requests_immediately() throws InterruptedException {
        Permits permits = Permits.of(1);
        var end = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();

        permits.run(() -> {
            for (String name : List.of("a", "b", "c")) {
                threads.add(startWaiting(permits, name, end));
            }
            permits.resize(3);
            assertThat(numbers(permits)).containsExactly(3, 3, 0, 1);
        });
        end.countDown();
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(order).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(permits.available()).isEqualTo(3);
    }

    @Test
    void P8_after_the_pool_shrinks_no_request_starts_until_enough_permits_are_released() throws InterruptedException {
        Permits permits = Permits.of(3);
        var endOfHeavy = new CountDownLatch(1);

        permits.run(() -> {
            Thread heavy = Thread.ofVirtual().start(() -> hold(permits.weighing(2), endOfHeavy));
            while (permits.inUse() != 3) {
                Thread.onSpinWait();
            }
            permits.resize(1);
            Thread next = startWaiting(permits, "next", new CountDownLatch(0));
            assertThat(numbers(permits)).containsExactly(1, 3, 0, 1);
            endOfHeavy.countDown();
            heavy.join();
            assertThat(numbers(permits)).containsExactly(1, 1, 0, 1);
            next.interrupt();
            next.join();
        });

        assertThat(order).containsExactly("next interrupted");
        assertThat(permits.available()).isEqualTo(1);
    }

    @Test
    void P4_an_attempt_runs_alone_if_its_weight_exceeds_the_reduced_pool_size() throws InterruptedException {
        Permits permits = Permits.of(5);
        var end = new CountDownLatch(1);
        List<Thread> threads = new ArrayList<>();

        permits.run(() -> {
            permits.resize(2);
            threads.add(startWaiting(permits.weighing(5), "heavy", end));
            threads.add(startWaiting(permits, "light", end));
            assertThat(permits.available()).isEqualTo(1);
        });
        awaitWaiting(permits, 1);
        assertThat(List.of(permits.inUse(), permits.available())).containsExactly(5, 0);
        end.countDown();
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(order).containsExactly("heavy", "light");
        assertThat(List.of(permits.inUse(), permits.available())).containsExactly(0, 2);
    }

    @Test
    void P4_every_request_is_served_while_the_size_keeps_changing() throws InterruptedException {
        Permits permits = Permits.of(5);
        Permits heavy = permits.weighing(5);
        var served = new AtomicInteger();

        ALL.forEach(IntStream.range(0, 32).boxed(), thread -> {
            var random = new Random(Seeds.derive("sizes " + thread));
            for (int i = 0; i < 100; i++) {
                permits.resize(random.nextInt(1, 6));
                (i % 2 == 0 ? permits : heavy).run(served::incrementAndGet);
            }
        });

        assertThat(served).hasValue(3_200);
        assertThat(List.of(permits.inUse(), permits.waiting())).containsExactly(0, 0);
    }

    // Nested runs whose caller holds permits

    private static final String HELD = "permits \"database\": 2 of 5 already held by an enclosing task; tasks that hold permits"
            + " while waiting for more can deadlock. Acquire them either in that task or in this call, or use a separate pool"
            + " for this call";

    @Test
    void P8_a_nested_run_is_rejected_if_an_enclosing_task_holds_permits_from_the_same_pool() {
        Permits permits = Permits.of(5).withName("database");
        FanOut outer = ALL.withPermits(permits.weighing(2));
        FanOut inner = ALL.withPermits(permits);
        FanOut between = ALL.withPermits(Permits.of(1));

        for (TaskFunction<Integer, Integer, Exception> nested : List.<TaskFunction<Integer, Integer, Exception>>of(
                task -> inner.map(List.of(1), this::run).getFirst(),
                task -> ALL.map(List.of(1), i -> inner.map(List.of(1), this::run).getFirst()).getFirst(),
                task -> between.map(List.of(1), i -> inner.map(List.of(1), this::run).getFirst()).getFirst(),
                task -> Context.current().withCancel().call(() -> inner.map(List.of(1), this::run).getFirst()),
                task -> Context.shielded().call(() -> inner.map(List.of(1), this::run).getFirst()),
                task -> permits.call(() -> run(task)))) {
            assertThatThrownBy(() -> outer.map(List.of(1), nested))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage(HELD);
            assertThatThrownBy(() -> permits.weighing(2).call(() -> ALL.map(List.of(1), nested)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage(HELD);
        }
        assertThat(order).isEmpty();
        assertThat(permits.available()).isEqualTo(5);
    }

    @Test
    void P8_reading_a_stream_is_rejected_if_the_reader_holds_permits_from_the_same_pool() throws InterruptedException {
        Permits permits = Permits.of(5).withName("database");

        try (Stream<Integer> stream = ALL.withPermits(permits).stream(List.of(1), this::run)) {
            permits.weighing(2).run(() -> assertThatThrownBy(stream::toList)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage(HELD));
        }
        assertThat(order).isEmpty();
    }

    @Test
    void a_context_that_outlives_its_block_no_longer_counts_as_holding_permits() throws InterruptedException {
        Permits permits = Permits.of(1);
        FanOut policy = FanOut.limit(1).withPermits(permits);

        Context contextOfTask = policy.map(List.of(1), task -> Context.current()).getFirst();
        Context contextOfBlock = permits.call(Context::current);

        assertThat(contextOfTask.<List<Integer>, RuntimeException>call(() -> policy.map(List.of(2), this::run))).containsExactly(2);
        assertThat(contextOfBlock.<List<Integer>, RuntimeException>call(() -> policy.map(List.of(3), this::run))).containsExactly(3);
    }

    @Test
    void P8_detached_work_waits_for_permits_instead_of_being_rejected_as_nested() throws InterruptedException {
        Permits permits = Permits.of(1);
        FanOut policy = FanOut.limit(1).withPermits(permits);
        List<Thread> helpers = new ArrayList<>();

        permits.run(() -> {
            Context detached = Context.detached();
            helpers.add(Thread.ofVirtual().start(() -> {
                try {
                    detached.run(() -> policy.forEach(List.of(1), this::run));
                } catch (InterruptedException e) {
                    order.add("interrupted");
                }
            }));
            awaitWaiting(permits, 1);
        });
        helpers.getFirst().join();

        assertThat(order).containsExactly("ran 1");
        assertThat(permits.available()).isEqualTo(1);
    }

    @Test
    void permits_are_released_when_the_task_finishes() throws InterruptedException {
        Permits permits = Permits.of(1);
        FanOut policy = FanOut.limit(1).withPermits(permits);

        assertThat(policy.map(List.of(1, 2, 3), this::run)).containsExactly(1, 2, 3);
        assertThat(permits.call(() -> FanOut.limit(1).map(List.of(4), this::run))).containsExactly(4);
        assertThat(policy.map(List.of(5), this::run)).containsExactly(5);
    }

    private Integer run(Integer task) {
        order.add("ran " + task);
        return task;
    }

    @Test
    void permits_are_released_even_if_the_task_throws() throws InterruptedException {
        Permits permits = Permits.of(1);

        assertThatThrownBy(() -> ALL.withPermits(permits).forEach(List.of(1, 2, 3), task -> {
                    throw new IOException("disk on fire");
                }))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> permits.run(() -> {
                    throw new StackOverflowError();
                }))
                .isInstanceOf(StackOverflowError.class);

        assertThat(permits.available()).isEqualTo(1);
        assertThat(ALL.withPermits(permits).map(List.of(1), this::run)).containsExactly(1);
    }

    // Invalid input

    @Test
    void invalid_numbers_and_names_are_rejected_and_shown_in_the_message() {
        Permits permits = Permits.of(4);
        for (int wrong : new int[] {0, -1, Integer.MIN_VALUE}) {
            assertThatThrownBy(() -> Permits.of(wrong))
                    .hasMessage("Permits.of(" + wrong + "): there must be at least 1 permit");
        }
        for (int wrong : new int[] {0, -1, 5, Integer.MAX_VALUE}) {
            assertThatThrownBy(() -> permits.weighing(wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("Permits.weighing(" + wrong + "): the weight must be between 1 and 4, the largest size of the pool");
        }
        assertThatThrownBy(() -> permits.withName(" ")).hasMessage("Permits.withName(\" \"): the name must not be blank");
    }
}
