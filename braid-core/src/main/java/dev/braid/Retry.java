package dev.braid;

import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.attempt.Backoff;
import dev.braid.internal.attempt.ExceptionFilter;
import dev.braid.internal.attempt.RetryRule;
import dev.braid.internal.context.Durations;
import dev.braid.internal.context.SafeText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable rule for {@link FanOut#withRetry}: which tasks are retried, how often, and after which delay.
 *
 * <pre>{@code
 * Retry.times(3).backoff(ofMillis(50), 2.0).jitter(0.2).on(IOException.class).onTimeout()
 * }</pre>
 *
 * <p>By default a task is retried at once after any exception. Never retried are a cancelled task, one that ended with an {@link
 * InterruptedException} or a {@link CancellationException}, and, unless {@link #on} names it, one that ended with an {@link Error} or a
 * {@link QueueFullException}.
 *
 * <p>A task without further retries fails with the exception of its last attempt, in which at most 16 exceptions of earlier attempts are
 * suppressed, if it allows that. While a task waits for a retry, it keeps its slot but holds no permits. The wait ends when the run is
 * cancelled. A task whose wait would outlast the deadline fails at once.
 */
public final class Retry {

    /** How many causes are searched at most: a chain may be a circle. */
    private static final int MAX_CAUSES = 100;

    private final RetryRule rule;

    static {
        AttemptAccess.RETRY.provide(retry -> retry.rule);
    }

    private Retry(RetryRule rule) {
        this.rule = rule;
    }

    /**
     * Returns a rule for up to {@code times} more attempts after the first: {@code times(3)} allows four attempts in all, and
     * {@code times(0)} means no retry.
     *
     * @throws IllegalArgumentException if {@code times} is negative
     */
    public static Retry times(int times) {
        if (times < 0) {
            throw new IllegalArgumentException("Retry.times(" + times + "): the number must not be negative; use 0 for no retries");
        }
        return new Retry(RetryRule.ofTimes(times));
    }

    // The delay

    /**
     * Returns this rule with the same delay before each retry.
     *
     * @throws IllegalArgumentException if {@code delay} is not longer than zero
     */
    public Retry backoff(Duration delay) {
        return backoff(delay, 1);
    }

    /**
     * Returns this rule with a delay of {@code first} before the first retry, multiplied by {@code factor} for each further one.
     *
     * @throws IllegalArgumentException if {@code first} is not longer than zero, or {@code factor} less than 1 or infinite
     */
    public Retry backoff(Duration first, double factor) {
        return exponential(first, factor, Durations.MAX_NANOS);
    }

    /**
     * Like {@link #backoff(Duration, double)}, with no delay longer than {@code longest}.
     *
     * @throws IllegalArgumentException also if {@code longest} is shorter than {@code first}
     */
    public Retry backoff(Duration first, double factor, Duration longest) {
        return exponential(first, factor, longestNanos(first, longest, "Retry.backoff"));
    }

    private Retry exponential(Duration first, double factor, long longestNanos) {
        Durations.requirePositive(first, "delay", "Retry.backoff");
        if (!(factor >= 1 && factor < Double.POSITIVE_INFINITY)) {
            throw new IllegalArgumentException(
                    "Retry.backoff(" + first + ", " + factor + "): the factor must be finite and at least 1");
        }
        return new Retry(rule.with(new Backoff.Exponential(Durations.nanos(first), factor, longestNanos)));
    }

    /**
     * Returns this rule with a random delay before each retry, from {@code first} to three times the previous delay, and no longer than
     * {@code longest}. This "decorrelated jitter" keeps callers that failed together from retrying together.
     *
     * @see <a href="https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/">Marc Brooker, Exponential Backoff And
     *     Jitter, 2015</a>
     * @throws IllegalArgumentException if {@code first} is not longer than zero, or longer than {@code longest}
     */
    public Retry decorrelated(Duration first, Duration longest) {
        Durations.requirePositive(first, "delay", "Retry.decorrelated");
        return new Retry(rule.with(new Backoff.Decorrelated(Durations.nanos(first), longestNanos(first, longest, "Retry.decorrelated"))));
    }

    private static long longestNanos(Duration first, Duration longest, String method) {
        if (Objects.requireNonNull(first, "delay").compareTo(Objects.requireNonNull(longest, "longest")) > 0) {
            throw new IllegalArgumentException(
                    method + ": the longest delay, " + longest + ", must not be shorter than the first, " + first);
        }
        return Durations.nanos(longest);
    }

    /**
     * Returns this rule with delays that exceptions or results of {@code type} ask for, such as a response with the header {@link
     * RetryAfterHeader Retry-After}. Such a delay replaces that of the back-off, which applies if {@code delay} returns none. With several
     * types, the first function that returns a delay decides.
     *
     * <pre>{@code
     * retry.delayFrom(HttpResponse.class, answer -> answer.headers().firstValue("Retry-After").flatMap(RetryAfterHeader::parse))
     * }</pre>
     *
     * <p>{@link #on} and {@link #onResult} decide what is retried. A task is not retried if the delay would outlast its deadline; without a
     * deadline it waits, however long. If {@code delay} throws, the task fails with that exception, and is not retried.
     *
     * @param type the type of an exception or of a result
     */
    public <T> Retry delayFrom(Class<T> type, Function<? super T, Optional<Duration>> delay) {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(delay, "delay");
        String problem = "the function passed to Retry.delayFrom returned null; return an empty Optional for no delay";
        return new Retry(rule.withDelayFrom(answer ->
                type.isInstance(answer) ? Objects.requireNonNull(delay.apply(type.cast(answer)), problem) : Optional.empty()));
    }

    /**
     * Returns this rule with random variation: each delay becomes longer or shorter by up to this fraction of it. With 0.2, 100 ms become
     * 80 to 120 ms. The range stops at the longest backoff: if that is 100 ms, they become 80 to 100 ms. A delay from {@link #delayFrom}
     * is not capped, and becomes only longer: 100 to 120 ms.
     *
     * @throws IllegalArgumentException if {@code fraction} is not within 0 to 1
     */
    public Retry jitter(double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("Retry.jitter(" + fraction + "): the fraction must be between 0 and 1");
        }
        return new Retry(rule.withJitter(fraction));
    }

    // What is retried

    /**
     * Returns this rule for exceptions of these types only, and for those that other calls of the {@code on…} methods name.
     *
     * @throws IllegalArgumentException if no type is given
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final Retry on(Class<? extends Throwable>... types) {
        return new Retry(rule.withOn(ofTypes(types, "on")));
    }

    /**
     * Like {@link #on(Class...)}, for exceptions that {@code predicate} accepts. If the predicate throws, the task fails with that
     * exception, and is not retried.
     *
     * <pre>{@code
     * Retry.times(3).on(e -> e instanceof HttpFailure http && http.status() >= 500)
     * }</pre>
     */
    public Retry on(Predicate<? super Throwable> predicate) {
        return new Retry(rule.withOn(new ExceptionFilter("some exceptions", Objects.requireNonNull(predicate, "predicate"))));
    }

    /**
     * Like {@link #on(Class...)}, also for exceptions that have one of these types among their causes: {@code onCause(IOException.class)}
     * retries after an {@link java.io.UncheckedIOException}, too.
     *
     * @throws IllegalArgumentException if no type is given
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final Retry onCause(Class<? extends Throwable>... types) {
        return new Retry(rule.withOn(ofCauses(types, "onCause")));
    }

    /**
     * Returns this rule for attempts that exceeded their {@linkplain FanOut#withTaskTimeout time-out}, and for exceptions named by {@link
     * #on}. The same as {@code on(TaskTimeoutException.class)}: alone, it retries time-outs only.
     */
    public Retry onTimeout() {
        return on(TaskTimeoutException.class);
    }

    /**
     * Returns this rule without retries after exceptions of these types, even if {@link #on} names them or their supertypes.
     *
     * @throws IllegalArgumentException if no type is given
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final Retry unless(Class<? extends Throwable>... types) {
        return new Retry(rule.withUnless(ofTypes(types, "unless")));
    }

    /**
     * Like {@link #unless}, also for exceptions that have one of these types among their causes.
     *
     * @throws IllegalArgumentException if no type is given
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final Retry unlessCause(Class<? extends Throwable>... types) {
        return new Retry(rule.withUnless(ofCauses(types, "unlessCause")));
    }

    private static ExceptionFilter ofTypes(Class<? extends Throwable>[] types, String method) {
        for (Class<?> type : Objects.requireNonNull(types, "types")) {
            Objects.requireNonNull(type, "type");
        }
        if (types.length == 0) {
            throw new IllegalArgumentException("Retry." + method + "(): pass at least one exception type");
        }
        List<Class<? extends Throwable>> all = List.of(types);
        String names = all.stream().map(Class::getSimpleName).collect(Collectors.joining(", "));
        return new ExceptionFilter(names, thrown -> all.stream().anyMatch(type -> type.isInstance(thrown)));
    }

    private static ExceptionFilter ofCauses(Class<? extends Throwable>[] types, String method) {
        ExceptionFilter ofTypes = ofTypes(types, method);
        return new ExceptionFilter(ofTypes.text(), thrown -> Stream.iterate(thrown, Objects::nonNull, SafeText::cause)
                .limit(MAX_CAUSES)
                .anyMatch(ofTypes.predicate()));
    }

    /**
     * Returns this rule with retries also after results, null included, that {@code predicate} accepts. When no retries remain, such a
     * result is returned like any other. If the predicate throws, the task fails with that exception, and is not retried.
     *
     * <p>To {@linkplain Permits#adaptive adaptive permits}, such a result is a failure.
     */
    public Retry onResult(Predicate<@Nullable Object> predicate) {
        Objects.requireNonNull(predicate, "predicate");
        return new Retry(rule.withResults(predicate));
    }

    /** Returns this rule with a budget, which other rules may share: a task is retried only while the budget lasts. */
    public Retry within(RetryBudget shared) {
        return new Retry(rule.with(Objects.requireNonNull(shared, "budget").tokens()));
    }

    @Override
    public String toString() {
        return rule.toString();
    }
}
