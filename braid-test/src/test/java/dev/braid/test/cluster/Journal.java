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
 * What tasks have done at the members. Tasks work on copies of what they capture, so this is static. A test class that is extended with it
 * begins each test with an empty one.
 */
final class Journal implements BeforeEachCallback {

    /** One attempt of a task at a member; {@code end} is null while it runs. */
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

    /** Writes down when and where {@code work} runs in the calling task. */
    static <R> R record(Work<R> work) throws Exception {
        RemoteTask task = RemoteTask.current().orElseThrow();
        int position = add(new Entry(task.index(), task.attempt(), Members.current(), VirtualTime.elapsed(), null));
        try {
            return work.run();
        } finally {
            end(position);
        }
    }

    /** Works for {@code time} in the calling task, and returns the name of its member. */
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

    /** Returns the attempts so far, in the order of their start. */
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

    /** Returns the largest number of tasks that ran at once. */
    static long maxAtOnce() {
        return maxAtOnce(entries());
    }

    /** Returns the largest number of tasks that ran at once among those with the same {@code key}. */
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
