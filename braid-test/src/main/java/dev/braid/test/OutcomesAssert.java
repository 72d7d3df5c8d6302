package dev.braid.test;

import dev.braid.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Fluent assertions on task outcomes. Each assertion returns this object, or throws an {@link AssertionError} if it fails. */
public final class OutcomesAssert {

    private static final int MAX_LINES = 50;

    private final List<Outcome<?>> outcomes;

    OutcomesAssert(Collection<? extends Outcome<?>> outcomes) {
        this.outcomes = List.copyOf(outcomes);
    }

    /** Asserts that {@code expected} tasks succeeded. */
    public OutcomesAssert succeeded(int expected) {
        return requireCount("succeeded", expected, Outcome.Success.class::isInstance);
    }

    /** Asserts that {@code expected} tasks failed. */
    public OutcomesAssert failed(int expected) {
        return requireCount("failed", expected, Outcome.Failure.class::isInstance);
    }

    /** Asserts that {@code expected} tasks were cancelled. */
    public OutcomesAssert cancelled(int expected) {
        return requireCount("cancelled", expected, Outcome.Cancelled.class::isInstance);
    }

    /** Asserts that all tasks succeeded, with these values in this order. */
    public OutcomesAssert succeededWith(@Nullable Object... values) {
        allSucceeded();
        List<@Nullable Object> actual = new ArrayList<>();
        outcomes.forEach(outcome -> actual.add(((Outcome.Success<?>) outcome).value()));
        return require(actual.equals(Arrays.asList(values)), "these values: " + Arrays.toString(values));
    }

    /** Asserts that all tasks succeeded. */
    public OutcomesAssert allSucceeded() {
        return succeeded(outcomes.size());
    }

    /** Asserts that the task at {@code index} succeeded with {@code value}. */
    public OutcomesAssert succeededAt(int index, @Nullable Object value) {
        boolean holds = outcomeAt(index) instanceof Outcome.Success<?>(var actual, _) && Objects.equals(actual, value);
        return require(holds, "task " + index + " to succeed with " + value);
    }

    /** Asserts that the task at {@code index} failed with an exception of this type. */
    public OutcomesAssert failedAt(int index, Class<? extends Throwable> type) {
        boolean holds = outcomeAt(index) instanceof Outcome.Failure<?>(var exception, _) && type.isInstance(exception);
        return require(holds, "task " + index + " to fail with " + type.getName());
    }

    /** Asserts that the task at {@code index} was cancelled. */
    public OutcomesAssert cancelledAt(int index) {
        return require(outcomeAt(index) instanceof Outcome.Cancelled, "task " + index + " to be cancelled");
    }

    private Outcome<?> outcomeAt(int index) {
        if (index < 0 || index >= outcomes.size()) {
            throw failure("a task at index " + index);
        }
        return outcomes.get(index);
    }

    private OutcomesAssert requireCount(String what, int expected, Predicate<Outcome<?>> wanted) {
        long actual = outcomes.stream().filter(wanted).count();
        return require(actual == expected, Texts.count(expected, "task") + " to have " + (what.equals("cancelled") ? "been " : "")
                + what + ", not " + actual);
    }

    private OutcomesAssert require(boolean holds, String expected) {
        if (!holds) {
            throw failure(expected);
        }
        return this;
    }

    private AssertionError failure(String expected) {
        StringJoiner lines = new StringJoiner("\n");
        lines.add("expected " + expected + "; outcomes of " + Texts.count(outcomes.size(), "task") + ":");
        for (int index = 0; index < Math.min(MAX_LINES, outcomes.size()); index++) {
            lines.add("    " + index + " " + Texts.outcome(outcomes.get(index)));
        }
        if (outcomes.size() > MAX_LINES) {
            lines.add("    and " + (outcomes.size() - MAX_LINES) + " more");
        }
        var error = new AssertionError(lines.toString());
        for (Outcome<?> outcome : outcomes) {
            if (outcome instanceof Outcome.Failure<?>(var exception, _)) {
                error.initCause(exception); // the first task failure is the most likely reason why the assertion failed
                break;
            }
        }
        return error;
    }
}
