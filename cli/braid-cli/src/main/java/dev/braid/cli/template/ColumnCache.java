package dev.braid.cli.template;

import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Caches a value that depends only on a job's column names and column count, which rarely change within a run. */
final class ColumnCache<T> {

    private record Entry<T>(List<Bytes> names, int count, T value) {}

    private final Function<Job, T> compute;

    /** Written by any thread that computes a value; a race only repeats the work. */
    private volatile @Nullable Entry<T> latest;

    ColumnCache(Function<Job, T> compute) {
        this.compute = compute;
    }

    T get(Job job) {
        Entry<T> entry = latest;
        if (entry == null || entry.count() != job.arguments().size() || !entry.names().equals(job.columnNames())) {
            entry = new Entry<>(job.columnNames(), job.arguments().size(), compute.apply(job));
            latest = entry;
        }
        return entry.value();
    }
}
