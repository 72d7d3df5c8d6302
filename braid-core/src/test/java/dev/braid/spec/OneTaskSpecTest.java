package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.spec.EndingSpecTest.Ending;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A single task behaves the same in every form, including {@code call} and {@code run} (P1, P2, P3, P4, P6, P9, P11). */
class OneTaskSpecTest {

    private static final ScopedValue<String> USER = ScopedValue.newInstance();

    /** Applies the function to the single element 0, using one particular form. */
    interface OneTaskForm {
        void run(FanOut policy, TaskFunction<Integer, Integer, Exception> function) throws Exception;
    }

    static Stream<Named<OneTaskForm>> forms() {
        Stream<Named<OneTaskForm>> ofCalls = Stream.of(
                Named.of("call", (policy, function) -> policy.call(() -> function.apply(0))),
                Named.of("run", (policy, function) -> policy.run(() -> {
                    function.apply(0);
                })),
                Named.of("scope", (policy, function) -> policy.scopeRun((Scope<Exception> scope) -> scope.fork(0, function))));
        return Stream.concat(
                ofCalls,
                Combination.ofLimit4()
                        .filter(combination -> combination.form() != Form.OUTCOMES) // outcomes() returns failures instead of throwing
                        .map(combination -> Named.of(
                                combination.toString(), (policy, function) -> runUnwrapped(combination, policy, function))));
    }

    private static void runUnwrapped(Combination combination, FanOut policy, TaskFunction<Integer, Integer, Exception> function)
            throws Exception {
        try {
            combination.run(policy, 1, function);
        } catch (FanOutException e) {
            if (combination.form() == Form.STREAM) {
                // A stream cannot throw InterruptedException, so it leaves the interrupt status set. Clear the status here.
                Thread.interrupted();
            }
            throw combination.unwrapped(e) instanceof Exception unwrapped ? unwrapped : e;
        }
    }

    static Stream<Arguments> endings() {
        return forms().flatMap(form -> Stream.of(Ending.values()).map(ending -> Arguments.of(form, ending)));
    }

    @ParameterizedTest
    @MethodSource("endings")
    void P1_P2_P4_P9_a_stopped_call_waits_for_its_task_and_then_throws_the_matching_exception(OneTaskForm form, Ending ending) {
        CancellableContext parent = Context.current().withCancel();
        Thread caller = Thread.currentThread();
        var running = new AtomicInteger();
        FanOut policy = ending == Ending.DEADLINE ? FanOut.limit(4).withTimeout(Duration.ofMillis(20)) : FanOut.limit(4);

        Throwable thrown = catchThrowable(() -> parent.run(() -> form.run(policy, task -> {
            running.incrementAndGet();
            try {
                switch (ending) {
                    case FAILURE -> throw new IOException("disk on fire");
                    case INTERRUPT -> caller.interrupt();
                    case PARENT -> parent.cancel(new IllegalStateException("enough"));
                    case DEADLINE -> {}
                }
                untilCancelled();
                return task;
            } finally {
                TaskBodies.linger();
                running.decrementAndGet();
            }
        })));

        assertThat(running).hasValue(0);
        assertThat(thrown).isInstanceOf(switch (ending) {
            case FAILURE -> IOException.class;
            case DEADLINE -> DeadlineExceededException.class;
            case INTERRUPT -> InterruptedException.class;
            case PARENT -> CancelledException.class;
        });
        assertThat(Thread.interrupted()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P3_nothing_runs_in_a_cancelled_context(OneTaskForm form) {
        var started = new AtomicInteger();
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();

        assertThat(catchThrowable(() -> parent.run(() -> form.run(FanOut.limit(4), task -> started.incrementAndGet()))))
                .isInstanceOf(CancelledException.class);
        assertThat(started).hasValue(0);
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P6_observers_see_one_run_with_one_task(OneTaskForm form) throws Exception {
        List<String> events = Collections.synchronizedList(new ArrayList<>());
        var observer = new Observer() {
            @Override
            public void runStarted(Run run) {
                events.add(run.name() + " starts");
            }

            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                events.add(task.name() + " " + outcome.getClass().getSimpleName());
            }

            @Override
            public void runEnded(Run run, Summary summary) {
                events.add(run.name() + " ends, " + summary.succeeded());
            }
        };

        form.run(FanOut.limit(4).withName("page").withObserver(observer), task -> task);

        assertThat(events).containsExactly("page starts", "page/0 Success", "page ends, 1");
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P11_the_task_runs_on_a_separate_virtual_thread_and_sees_the_propagated_scoped_values(OneTaskForm form) throws Exception {
        var user = new AtomicReference<String>();
        var thread = new AtomicReference<Thread>();

        ScopedValue.where(USER, "ada").call(() -> {
            form.run(FanOut.limit(4).withScopedValues(USER), task -> {
                user.set(USER.get());
                thread.set(Thread.currentThread());
                return task;
            });
            return null;
        });

        assertThat(user).hasValue("ada");
        assertThat(thread.get()).isNotSameAs(Thread.currentThread()).matches(Thread::isVirtual);
    }
}
