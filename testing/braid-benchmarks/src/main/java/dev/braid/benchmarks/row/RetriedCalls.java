package dev.braid.benchmarks.row;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.RetryPolicy;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.List;

/** Measures what retrying on the calling thread costs while every call succeeds. */
final class RetriedCalls {

    private static final Duration DEADLINE = Duration.ofHours(1);

    /** Where the calls are made. */
    private interface Caller {
        double run(TaskCallable<Double, Exception> calls) throws Exception;
    }

    private final int calls;

    RetriedCalls(Size size) {
        this.calls = size.of(2_000_000);
    }

    Section section() {
        Retry retry = Retry.times(2);
        RetryConfig config = RetryConfig.ofDefaults();
        RetryPolicy<Object> failsafe = RetryPolicy.ofDefaults();
        Caller inTask = block -> FanOut.unlimited().call(block);
        Caller withDeadline = block -> FanOut.unlimited().withTimeout(DEADLINE).call(block);
        Caller inContext = block -> Context.current().withTimeout(DEADLINE).call(block);
        return new Section(
                "Retrying on the calling thread",
                "The time of a call that succeeds at once, with `retry.call`. Only Braid checks for cancellation and interrupts. In a"
                        + " context block with a deadline, that includes reading the clock.",
                List.of(
                        row("plain", "outside any task", TaskCallable::call, retry, config, failsafe),
                        row("task", "in a task", inTask, retry, config, failsafe),
                        row("deadline", "in a task with a deadline", withDeadline, retry, config, failsafe),
                        row("context", "in a context block with a deadline", inContext, retry, config, failsafe),
                        row("result", "outside any task, with a test of the result", TaskCallable::call, retry.onResult("busy"::equals),
                                RetryConfig.custom().retryOnResult("busy"::equals).build(),
                                RetryPolicy.builder().handleResultIf("busy"::equals).build())));
    }

    private Row row(String id, String title, Caller caller, Retry retry, RetryConfig config, RetryPolicy<Object> policy) {
        return new Row("retry-" + id, title, "ns per call", Turns.WITH_GARBAGE, () -> {
            var resilience4j = io.github.resilience4j.retry.Retry.of("service", config);
            FailsafeExecutor<Object> failsafe = Failsafe.with(List.of(policy));
            return List.of(
                    candidate(Braid.NAME, caller, text -> retry.call(text::strip)),
                    candidate("Resilience4j", caller, text -> resilience4j.executeCallable(text::strip)),
                    candidate("Failsafe", caller, text -> failsafe.get(text::strip)));
        });
    }

    private Candidate candidate(String name, Caller caller, TaskFunction<String, String, Exception> call) {
        return new Candidate(name, () -> caller.run(() -> {
            long length = 0;
            long start = System.nanoTime();
            for (int i = 0; i < calls; i++) {
                length += call.apply("ok").length();
            }
            long nanos = System.nanoTime() - start;
            if (length != 2L * calls) {
                throw new IllegalStateException(name + " returned wrong results");
            }
            return (double) nanos / calls;
        }));
    }
}
