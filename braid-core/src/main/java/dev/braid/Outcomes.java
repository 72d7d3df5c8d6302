package dev.braid;

import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.UnstartedElements;
import dev.braid.internal.form.ResultMap;
import dev.braid.internal.text.ElementText;
import dev.braid.internal.text.SafeText;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Static methods that extract the results and failures from a collection or map of outcomes.
 *
 * <pre>{@code
 * Map<String, Outcome<Page>> outcomes = CRAWL.outcomes(addresses, this::fetch);
 * store(Outcomes.successes(outcomes));
 * report(Outcomes.failures(outcomes));
 * }</pre>
 *
 * <p>The successes and the failures together cover all outcomes, because a cancelled task is listed among the failures, with its
 * cancellation cause, even if it never started. To tell the two kinds apart, match on {@link Outcome.Failure} and
 * {@link Outcome.Cancelled}.
 *
 * <p>The returned lists and maps are unmodifiable and preserve the order of the outcomes. A returned map compares keys in the same way as
 * the input map, as described in {@link FanOut#map(Map, TaskFunction)}.
 */
public final class Outcomes {

    /** The maximum number of failures that an exception message lists. */
    private static final int MAX_LISTED_FAILURES = 3;

    private Outcomes() {}

    /** Returns the values of the tasks that succeeded. */
    public static <R extends @Nullable Object> List<R> successes(Collection<? extends Outcome<? extends R>> outcomes) {
        Objects.requireNonNull(outcomes, "outcomes");
        return outcomes.stream().filter(Outcomes::isSuccess).<R>map(Outcome::getOrThrow).toList();
    }

    /** Returns the values of the tasks that succeeded, with their original keys. */
    public static <K, R extends @Nullable Object> Map<K, R> successes(Map<? extends K, ? extends Outcome<? extends R>> outcomes) {
        return select(outcomes, Outcomes::isSuccess, Outcome::getOrThrow);
    }

    /** Returns the exceptions of the tasks that failed or were cancelled. */
    public static List<Throwable> failures(Collection<? extends Outcome<?>> outcomes) {
        Objects.requireNonNull(outcomes, "outcomes");
        return outcomes.stream().filter(outcome -> !isSuccess(outcome)).map(Outcomes::exception).toList();
    }

    /** Returns the exceptions of the tasks that failed or were cancelled, keyed by their zero-based index among all outcomes. */
    public static Map<Integer, Throwable> failuresByIndex(Collection<? extends Outcome<?>> outcomes) {
        Map<Integer, Outcome<?>> byIndex = new LinkedHashMap<>();
        Objects.requireNonNull(outcomes, "outcomes").forEach(outcome -> byIndex.put(byIndex.size(), outcome));
        return failures(byIndex);
    }

    /** Returns the exceptions of the tasks that failed or were cancelled, with their original keys. */
    public static <K> Map<K, Throwable> failures(Map<? extends K, ? extends Outcome<?>> outcomes) {
        return select(outcomes, outcome -> !isSuccess(outcome), Outcomes::exception);
    }

    private static boolean isSuccess(Outcome<?> outcome) {
        return Objects.requireNonNull(outcome, "an outcome is null") instanceof Outcome.Success<?>;
    }

    private static Throwable exception(Outcome<?> outcome) {
        return outcome instanceof Outcome.Cancelled<?> cancelled ? cancelled.cause() : ((Outcome.Failure<?>) outcome).exception();
    }

    /** Selects the outcomes that match {@code filter}, applies {@code value} to each, and returns the results under their original keys. */
    private static <K, O, V extends @Nullable Object> Map<K, V> select(
            Map<? extends K, ? extends O> outcomes, Predicate<? super O> filter, Function<? super O, ? extends V> value) {
        List<Map.Entry<K, V>> selected = new ArrayList<>();
        Objects.requireNonNull(outcomes, "outcomes").forEach((key, outcome) -> {
            if (filter.test(outcome)) {
                selected.add(new SimpleImmutableEntry<>(key, value.apply(outcome)));
            }
        });
        return ResultMap.of(outcomes, selected);
    }

    /**
     * Returns the values of all tasks, or throws an exception if any task did not succeed.
     *
     * @throws TasksFailedException if any task failed; the exception contains all failures
     * @throws CancelledException if no task failed but at least one was cancelled; the exception's cause comes from the first cancelled
     *     task, so after a deadline it is the {@link DeadlineExceededException}
     */
    public static <R extends @Nullable Object> List<R> getOrThrow(Collection<? extends Outcome<? extends R>> outcomes) {
        requireSuccesses(IntStream.iterate(0, index -> index + 1).iterator(), Objects.requireNonNull(outcomes, "outcomes"));
        return successes(outcomes);
    }

    /**
     * Like {@link #getOrThrow(Collection)}, for outcomes in a map. Each value keeps the key of its outcome. The exception's message
     * identifies a task by its index, unless its key is an enum constant or {@linkplain FanOut#withTaskNames element text} is enabled for
     * the application. To get the failed keys, call {@link #failures(Map)}.
     */
    public static <K, R extends @Nullable Object> Map<K, R> getOrThrow(Map<? extends K, ? extends Outcome<? extends R>> outcomes) {
        requireSuccesses(Objects.requireNonNull(outcomes, "outcomes").keySet().iterator(), outcomes.values());
        return successes(outcomes);
    }

    /** Throws if any task did not succeed. The message identifies each task by its key, or by its index if the key must not be shown. */
    private static void requireSuccesses(Iterator<?> keys, Collection<? extends Outcome<?>> outcomes) {
        int index = 0;
        List<Throwable> failures = new ArrayList<>();
        List<Throwable> cancels = new ArrayList<>();
        StringJoiner named = new StringJoiner(", ");
        for (Outcome<?> outcome : outcomes) {
            String text = ElementText.brief(ElementText.of(keys.next()));
            String name = text.isEmpty() ? String.valueOf(index) : text;
            index++;
            switch (outcome) {
                case Outcome.Success<?> _ -> {}
                case Outcome.Failure<?>(var exception, _) -> {
                    failures.add(exception);
                    if (failures.size() <= MAX_LISTED_FAILURES) {
                        named.add("task " + name + " (" + SafeText.brief(exception) + ")");
                    }
                }
                case Outcome.Cancelled<?>(var cause, _, _) -> cancels.add(cause);
            }
        }
        String ofAll = " of " + outcomes.size() + " tasks ";
        if (!failures.isEmpty()) {
            String more = failures.size() > MAX_LISTED_FAILURES ? " and " + (failures.size() - MAX_LISTED_FAILURES) + " more" : "";
            String cancelled = cancels.isEmpty() ? "" : "; " + cancels.size() + " cancelled";
            var failed = new TasksFailedException(failures.size() + ofAll + "failed: " + named + more + cancelled, failures);
            throw cancels.isEmpty() ? failed : UnstartedElements.forward(cancels.getFirst(), failed);
        }
        if (!cancels.isEmpty()) {
            Throwable first = cancels.getFirst();
            String message = cancels.size() + ofAll + "were cancelled: " + SafeText.of(first);
            throw UnstartedElements.forward(first, Exceptions.cancelledBy(message, first));
        }
    }
}
