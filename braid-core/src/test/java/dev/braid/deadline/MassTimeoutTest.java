package dev.braid.deadline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Braid skips work that would be too expensive when many timeouts expire at once. These tests check that the timeout reports remain
 * informative.
 */
class MassTimeoutTest {

    private static final FanOut DEADLINE = FanOut.unlimited().withTimeout(ofSeconds(1));

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private volatile boolean hasStackBudget;

    private final ManualHost host = new ManualHost() {
        @Override
        public boolean mayCaptureStack() {
            return hasStackBudget;
        }
    };

    private final Semaphore never = new Semaphore(0);

    /** Runs tasks that wait for {@link #never}, and advances the clock by one second once all of them are parked. */
    private <T> Throwable timeOut(FanOut policy, List<T> tasks, TaskRunnable<Exception> task) {
        var threads = new ConcurrentLinkedQueue<Thread>();
        Thread.ofPlatform().daemon().start(() -> {
            while (never.getQueueLength() < tasks.size() || threads.stream().anyMatch(each -> each.getState() != Thread.State.WAITING)) {
                Polling.pause();
            }
            host.advance(ofSeconds(1));
        });
        return catchThrowable(() -> host.run(() -> policy.forEach(tasks, _ -> {
            threads.add(Thread.currentThread());
            task.run();
        })));
    }

    @Test
    void only_the_task_names_shown_in_the_deadline_message_are_computed() {
        var named = new AtomicInteger();

        Throwable thrown = timeOut(DEADLINE.withTaskNames(_ -> named.incrementAndGet()), Collections.nCopies(50, ""), never::acquire);

        assertThat(thrown).hasMessageEndingWith("and 48 more");
        assertThat(named).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P9_the_message_shows_where_a_task_waited_whether_or_not_its_stack_was_captured(boolean captured) {
        hasStackBudget = captured;

        Throwable thrown = timeOut(DEADLINE, List.of("a"), () -> {
            try {
                never.acquire();
            } catch (InterruptedException e) {
                throw new IOException("wrapped by a client", e);
            }
        });

        assertThat(thrown)
                .hasMessageContaining("(1 s, in java.util.concurrent.Semaphore.acquire, called by dev.braid.deadline.MassTimeoutTest");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P9_the_message_shows_where_the_attempt_of_a_hedged_task_waited(boolean captured) {
        hasStackBudget = captured;

        Throwable thrown = timeOut(DEADLINE.withHedge(ofSeconds(5)), List.of("a"), never::acquire);

        assertThat(thrown)
                .hasMessageContaining("(1 s, in java.util.concurrent.Semaphore.acquire, called by dev.braid.deadline.MassTimeoutTest");
    }

    @Test
    void the_message_shows_no_location_if_no_stack_was_captured_and_the_task_swallows_its_interrupt() {
        Throwable thrown = timeOut(DEADLINE, List.of("a"), () -> assertThat(catchThrowable(never::acquire)).isNotNull());

        assertThat(thrown).hasMessageEndingWith("still running: fan-out/0 (1 s)");
    }

    @Test
    void P5_the_warning_about_a_busy_task_is_postponed_until_the_budget_allows_a_stack_capture() {
        List<Integer> reports = new ArrayList<>();

        Throwable thrown = catchThrowable(() -> host.run(() -> DEADLINE.run(() -> {
            host.advance(ofSeconds(60));
            reports.add(log.messages().size());
            hasStackBudget = true;
            host.advance(ofSeconds(1));
            reports.add(log.messages().size());
        })));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(reports).containsExactly(0, 1);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.deadline.TimerThreadTest#timeouts")
    void a_serialized_timeout_keeps_its_message_and_details(FanOut policy) throws Exception {
        Throwable thrown = timeOut(policy.withTaskNames(_ -> "job-1"), List.of(new Object()), never::acquire);
        thrown.addSuppressed(new IOException("rollback failed", thrown));
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(thrown);
        }

        var copy = (Throwable) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        assertThat(copy).hasSameClassAs(thrown).hasMessage(thrown.getMessage()).hasMessageContaining("job-1");
        assertThat(copy.getStackTrace()).isNotEmpty().isEqualTo(thrown.getStackTrace());
        assertThat(List.of(copy.getSuppressed()).getLast().getCause()).isSameAs(copy);
    }

    @Test
    void the_stack_of_a_plain_task_contains_only_three_internal_frames() throws InterruptedException {
        StackTraceElement[] stack = FanOut.limit(1).map(List.of(1), _ -> new Throwable().getStackTrace()).getFirst();

        assertThat(stack).filteredOn(frame -> frame.getClassName().startsWith("dev.braid.internal")).hasSize(3);
    }
}
