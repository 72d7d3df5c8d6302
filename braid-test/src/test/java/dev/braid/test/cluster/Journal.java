package dev.braid.test.cluster;

import dev.braid.Context;
import dev.braid.engine.RemoteTask;
import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Records when and on which member each task attempt ran. The journal is static because tasks receive copies of everything that they
 * capture. Registering this class as a JUnit extension clears the journal before each test.
 */
final class Journal implements BeforeEachCallback {

    /** One attempt of a task on a member; {@code end} is null while the attempt is running. */
    record Entry(long index, int attempt, String member, Duration start, Duration end) {}

    private static final List<Entry> ENTRIES = new ArrayList<>();

    @Override
    public void beforeEach(ExtensionContext test) {
        clear();
    }

    static synchronized void clear() {
        ENTRIES.clear();
    }

    /** The work of a task. */
    @FunctionalInterface
    interface Work<R> {
        R run() throws Exception;
    }

    /** Runs {@code work} in the calling task, and records the member, the start time and the end time. */
    static <R> R record(Work<R> work) throws Exception {
        RemoteTask task = RemoteTask.current().orElseThrow();
        int position = add(new Entry(task.index(), task.attempt(), Members.current(), VirtualTime.elapsed(), null));
        try {
            return work.run();
        } finally {
            end(position);
        }
    }

    /** Records an attempt that sleeps for {@code time}, and returns the name of the member that ran the attempt. */
    static String work(Duration time) throws Exception {
        return record(() -> {
            Context.sleep(time);
            return Members.current();
        });
    }

    private static synchronized int add(Entry entry) {
        ENTRIES.add(entry);
        return ENTRIES.size() - 1;
    }

    private static synchronized void end(int position) {
        Entry begun = ENTRIES.get(position);
        ENTRIES.set(position, new Entry(begun.index, begun.attempt, begun.member, begun.start, VirtualTime.elapsed()));
    }

    /** Returns the attempts recorded so far, in start order. */
    static synchronized List<Entry> entries() {
        return List.copyOf(ENTRIES);
    }

    /** Returns how many attempts each member has started. */
    static Map<String, Long> countByMember() {
        return entries().stream().collect(Collectors.groupingBy(Entry::member, Collectors.counting()));
    }

    static List<Entry> running() {
        return entries().stream().filter(entry -> entry.end == null).toList();
    }

    /** Returns the peak number of concurrently running tasks. */
    static long maxAtOnce() {
        return maxAtOnce(entries());
    }

    /** Returns the peak number of concurrently running tasks for each key. */
    static <K> Map<K, Long> maxAtOncePer(Function<Entry, K> key) {
        return entries().stream()
                .collect(Collectors.groupingBy(key, Collectors.collectingAndThen(Collectors.toList(), Journal::maxAtOnce)));
    }

    private static long maxAtOnce(List<Entry> entries) {
        return entries.stream()
                .mapToLong(at -> entries.stream()
                        .filter(other -> other.start.compareTo(at.start) <= 0 && (other.end == null || other.end.compareTo(at.start) > 0))
                        .count())
                .max()
                .orElse(0);
    }
}
