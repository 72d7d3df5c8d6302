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
 * Keeps the lines of a log for browsers, which read at their own pace and may come late. Safe for use by many threads.
 *
 * <p>When the store is full, it forgets the runs that finished first. But if the tasks of runs in progress take more than half of it, their
 * lines are replaced with a summary instead, so that an endless run neither fills the heap nor displaces all other runs.
 */
public final class LineStore implements LineSink {

    /** How many characters are kept. */
    private static final int MAX_LENGTH = 32_000_000;

    /** The bookkeeping for a line, in bytes. It counts toward the cap, because it is most of the memory that short lines take. */
    static final int LINE_OVERHEAD = 140;

    private static final int MAX_ENDED_RUNS = 1_000;

    /** A read returns no further lines once it has so many characters. */
    private static final int MAX_READ = 1_000_000;

    /** A line with its number, which grows. */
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

    /** Creates a store for an application. */
    public LineStore() {
        this(MAX_LENGTH);
    }

    /** @param maxLength how many characters are kept */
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

    /** Returns the length that was added. */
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
     * Returns the next lines, a limited number. Waits if there is none yet; returns an empty list if none comes for a while, or if the store is
     * closed.
     *
     * @param last the number of the last line that the reader has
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

    /** Returns the next lines, and after them one that has the number of the last: {@code {"next":57}}. */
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

    /** Must be called with the lock. */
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

    /** Takes no more lines, and lets readers end, once they have all. */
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
