package dev.braid.internal.run;

import dev.braid.internal.context.Failures;
import dev.braid.internal.crew.ElementSource;
import dev.braid.internal.crew.IteratorSource;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.text.ElementText;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The tasks of one call, whether they come from a collection, a map, an iterator or a stream.
 *
 * @param <T> the type of the tasks in the source
 * @param source the source from which the run claims the tasks
 * @param closing closes the stream that supplies the tasks, if there is one
 */
@SuppressWarnings("UnusedTypeParameter")
public record TaskInput<T>(ElementSource source, Runnable closing) {

    /**
     * The list class that {@code List.of} and {@code Stream.toList} use for more than two elements. Such lists are immutable and are not
     * copied, because copying an element takes about as long as running a trivial task.
     */
    private static final Class<?> IMMUTABLE = List.of(1, 2, 3).getClass();

    private static final Runnable NOTHING = () -> {};

    /** Copies the tasks of a collection. */
    public static <T> TaskInput<T> of(Collection<? extends T> tasks) {
        Objects.requireNonNull(tasks, "tasks");
        List<?> all = tasks.getClass() == IMMUTABLE ? (List<?>) tasks : Arrays.asList(tasks.toArray());
        int size = all.size();
        for (int i = 0; i < size; i++) {
            if (all.get(i) == null) {
                throw new NullPointerException("tasks[" + i + "] is null; a task must not be null");
            }
        }
        return new TaskInput<>(new ListSource(all), NOTHING);
    }

    /** Copies the entries of a map, which become the tasks. */
    public static <K, T> TaskInput<Map.Entry<K, T>> ofEntries(Map<? extends K, ? extends T> tasks) {
        return of(TaskInput.<K, T>entries(tasks));
    }

    /** Copies the entries of a map in iteration order. */
    public static <K, T> List<Map.Entry<K, T>> entries(Map<? extends K, ? extends T> tasks) {
        Objects.requireNonNull(tasks, "tasks");
        List<Map.Entry<K, T>> entries = new ArrayList<>(tasks.size());
        tasks.forEach((key, task) -> {
            if (task == null) {
                throw new NullPointerException(
                        "the value of entry " + entries.size() + ElementText.asideOf(key) + " is null; a task must not be null");
            }
            entries.add(new SimpleImmutableEntry<>(key, task));
        });
        return entries;
    }

    /** Takes tasks from the iterator as threads become free. */
    public static <T> TaskInput<T> of(Iterator<? extends T> tasks) {
        Objects.requireNonNull(tasks, "tasks");
        return new TaskInput<>(new IteratorSource(tasks), NOTHING);
    }

    /** Takes tasks from the stream as threads become free; the stream is closed at the end. */
    public static <T> TaskInput<T> of(Stream<? extends T> tasks) {
        Objects.requireNonNull(tasks, "tasks");
        return new TaskInput<>(new IteratorSource(tasks.sequential().iterator()), tasks::close);
    }

    /** Returns a copy of this input that runs {@code first} before closing the stream. {@code first} must not throw. */
    public TaskInput<T> closingFirst(Runnable first) {
        return new TaskInput<>(source, () -> {
            try {
                first.run();
            } catch (Throwable thrown) {
                closeAfter(thrown);
                throw thrown;
            }
            closing.run();
        });
    }

    /** Returns the result of {@code factory}. If the factory throws, closes the stream and rethrows the exception. */
    public <V> V closeOnFailure(Supplier<V> factory) {
        try {
            return factory.get();
        } catch (Throwable thrown) {
            closeAfter(thrown);
            throw thrown;
        }
    }

    /**
     * Closes the stream, and then {@linkplain LocalRun#reportEnd reports the end} of the run. If closing throws, the run is reported as
     * failed.
     */
    public void closeAfter(LocalRun<?> run) {
        try {
            closing.run();
        } catch (Throwable thrown) {
            run.reportEnd(thrown);
            throw thrown;
        }
        run.reportEnd(null);
    }

    /** Like {@link #closeAfter(LocalRun)}, but for a call that is about to throw {@code thrown}. */
    public void closeAfter(LocalRun<?> run, Throwable thrown) {
        closeAfter(thrown);
        run.reportEnd(thrown);
    }

    /**
     * Closes the stream while {@code thrown} propagates to the caller. Any exception from closing is added to {@code thrown} as suppressed.
     */
    public void closeAfter(Throwable thrown) {
        try {
            closing.run();
        } catch (Throwable t) {
            Failures.suppress(thrown, List.of(t));
        }
    }
}
