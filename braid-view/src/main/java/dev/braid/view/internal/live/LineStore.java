package dev.braid.view.internal.live;

import dev.braid.view.internal.log.LineSink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/**
 * Buffers log lines for browsers, which read at their own pace and may connect late. Thread-safe.
 *
 * <p>When the store is full, it evicts the runs that finished first. However, if the task lines of active runs occupy more than half of the
 * store, those lines are replaced with a summary instead, so that an endless run neither fills the heap nor displaces all other runs.
 */
public final class LineStore implements LineSink {

    /** The default capacity, in characters. */
    private static final int MAX_LENGTH = 32_000_000;

    /** The memory overhead per line, in bytes. It counts toward the capacity because it dominates the size of short lines. */
    static final int LINE_OVERHEAD = 140;

    private static final int MAX_ENDED_RUNS = 1_000;

    /** A read stops adding lines once it has reached this many characters. */
    private static final int MAX_READ = 1_000_000;

    /** A line and its sequence number. */
    record Entry(long number, String text) {

        int length() {
            return text.length() + LINE_OVERHEAD;
        }
    }

    /** The lines of one run. */
    private static final class StoredRun {

        final List<Entry> taskLines = new ArrayList<>();
        final List<Entry> otherLines = new ArrayList<>();

        /** The total length of the task lines since the last summary; 0 once the run has finished. */
        long replaceableLength;
    }

    private final long maxLength;
    private final ReentrantLock lock = new ReentrantLock();

    // All guarded by lock.
    private final Condition changed = lock.newCondition();
    private final NavigableMap<Long, Entry> entries = new TreeMap<>();
    private final Map<Long, StoredRun> byRun = new HashMap<>();
    private final Queue<Long> endedRuns = new ArrayDeque<>();
    private long length;
    private long replaceableLength;
    private long lastNumber;
    private boolean isClosed;

    /** Creates a store with the default capacity. */
    public LineStore() {
        this(MAX_LENGTH);
    }

    /** @param maxLength the capacity, in characters */
    public LineStore(long maxLength) {
        this.maxLength = maxLength;
    }

    @Override
    public void add(long run, String line) {
        lock.lock();
        try {
            append(line, stored(run).otherLines);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean addTasks(long run, String line) {
        lock.lock();
        try {
            StoredRun stored = stored(run);
            addReplaceable(stored, append(line, stored.taskLines));
            forgetEndedRuns();
            boolean isAtLeastAverage = stored.replaceableLength * (byRun.size() - endedRuns.size()) >= replaceableLength;
            return length > maxLength && needsSummary() && isAtLeastAverage;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void replaceTasks(long run, String summary) {
        lock.lock();
        try {
            StoredRun stored = stored(run);
            remove(stored.taskLines);
            addReplaceable(stored, -stored.replaceableLength);
            append(summary, stored.taskLines);
        } finally {
            lock.unlock();
        }
    }

    private StoredRun stored(long run) {
        return byRun.computeIfAbsent(run, _ -> new StoredRun());
    }

    /** Appends a line and returns how much capacity it uses. */
    private int append(String line, List<Entry> ofRun) {
        if (isClosed) {
            return 0;
        }
        var entry = new Entry(++lastNumber, line);
        entries.put(entry.number(), entry);
        ofRun.add(entry);
        length += entry.length();
        return entry.length();
    }

    private void addReplaceable(StoredRun run, long change) {
        run.replaceableLength += change;
        replaceableLength += change;
    }

    private boolean needsSummary() {
        return replaceableLength > maxLength / 2;
    }

    @Override
    public void flush() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void end(long run) {
        lock.lock();
        try {
            StoredRun stored = stored(run);
            addReplaceable(stored, -stored.replaceableLength);
            endedRuns.add(run);
            forgetEndedRuns();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void forgetEndedRuns() {
        while (endedRuns.size() > MAX_ENDED_RUNS || (length > maxLength && !needsSummary() && !endedRuns.isEmpty())) {
            StoredRun oldest = Objects.requireNonNull(byRun.remove(endedRuns.remove()));
            remove(oldest.taskLines);
            remove(oldest.otherLines);
        }
    }

    private void remove(List<Entry> ofRun) {
        for (Entry entry : ofRun) {
            entries.remove(entry.number());
            length -= entry.length();
        }
        ofRun.clear();
    }

    /**
     * Returns the next batch of lines, waiting for a line if necessary. The batch is empty if the wait times out or the store is closed
     * before a line arrives.
     *
     * @param last the sequence number of the last line that the reader has received
     */
    List<Entry> read(long last, Duration patience) throws InterruptedException {
        lock.lock();
        try {
            long left = patience.toNanos();
            while (entries.higherKey(last) == null && left > 0 && !isClosed) {
                left = changed.awaitNanos(left);
            }
            return after(last);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next batch of lines, followed by the cursor for the next request, such as {@code {"next":57}}. */
    public String textAfter(long number) {
        lock.lock();
        try {
            List<Entry> next = after(number);
            long last = next.isEmpty() ? number : next.getLast().number();
            return next.stream().map(entry -> entry.text() + "\n").collect(Collectors.joining()) + "{\"next\":" + last + "}\n";
        } finally {
            lock.unlock();
        }
    }

    /** The caller must hold the lock. */
    private List<Entry> after(long number) {
        List<Entry> next = new ArrayList<>();
        long read = 0;
        for (Iterator<Entry> later = entries.tailMap(number, false).values().iterator(); later.hasNext() && read < MAX_READ; ) {
            next.add(later.next());
            read += next.getLast().length();
        }
        return next;
    }

    boolean isClosed() {
        lock.lock();
        try {
            return isClosed;
        } finally {
            lock.unlock();
        }
    }

    /** Stops accepting lines and wakes up waiting readers. Stored lines can still be read. */
    void close() {
        lock.lock();
        try {
            isClosed = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
