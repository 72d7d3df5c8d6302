package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Failures;
import dev.braid.internal.context.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The real failures that the cancelled tasks of one run have thrown. A thousand tasks may throw the same thing when a shared resource
 * closes, so failures of a new kind come before repetitions and are never crowded out by them. Messages that differ only in numbers, such
 * as the connection IDs, count as repetitions.
 */
final class CleanupFailures {

    private record Kind(Class<?> type, String message) {}

    /** Null until the first failure, since most runs have none. */
    @GuardedBy("this")
    private @Nullable Map<Kind, Throwable> firstOfKind;

    private final Failures repetitions = new Failures();

    void add(Throwable failure) {
        var kind = new Kind(failure.getClass(), withoutNumbers(SafeText.message(failure)));
        synchronized (this) {
            if (firstOfKind == null) {
                firstOfKind = new LinkedHashMap<>();
            }
            if (firstOfKind.containsKey(kind)) {
                repetitions.add(failure);
            } else if (firstOfKind.size() < Failures.MAX_SUPPRESSED) {
                firstOfKind.put(kind, failure);
            }
        }
    }

    private static String withoutNumbers(@Nullable String message) {
        var rest = new StringBuilder();
        Objects.requireNonNullElse(message, "").chars().filter(c -> !Character.isDigit(c)).forEach(rest::appendCodePoint);
        return rest.toString();
    }

    /** Returns the failures that were kept: first one of each kind, then the repetitions. */
    synchronized List<Throwable> all() {
        if (firstOfKind == null) {
            return List.of();
        }
        List<Throwable> all = new ArrayList<>(firstOfKind.values());
        all.addAll(repetitions.all());
        return all;
    }
}
