package dev.braid.internal.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.crew.Roster;
import dev.braid.internal.crew.Source;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.run.TaskCutoff;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The fan-in of an ordered stage whose reader may stop early, and so may never need the element that has failed. The <em>fatal</em> failure
 * is the one that a loop would throw: the first in input order that exceeds the tolerance. It cuts off the later tasks at once, but fails
 * the run only after the earlier ones have finished. The reader gets their results, and the failure only if it reads on. Until then, the
 * input is no longer read, but is not cancelled either, because that could close a resource that the earlier tasks still use.
 *
 * <p>Failures arrive in any order, so one that was tolerated on arrival becomes fatal if enough earlier elements fail afterward. That is
 * settled by the time the reader reaches it. The fatal failure only ever moves to an earlier element, so no task is cut off needlessly.
 */
final class OrderedFailureFanIn extends ParallelFanIn {

    /** Takes the place of a failed task's result. */
    private static final Object FAILED = new Object();

    private final String name;
    private final Source tasks;
    private final TaskCutoff cutoff;

    /** The failures that the reader has not passed, by index. If {@link #hasFatal}, the last one is fatal. */
    @GuardedBy("this")
    private final NavigableMap<Long, Throwable> unread = new TreeMap<>();

    @GuardedBy("this")
    private boolean hasFatal;

    /** The failure to throw at the end of the input, if the tolerated fraction turns out to be exceeded. */
    @GuardedBy("this")
    private @Nullable Throwable atEnd;

    private final Failures beyondFatal = new Failures();

    /** How many claimed tasks have ended in any way. Each task's thread adds one, and then reads {@link #isFailing}. */
    private final AtomicLong ended = new AtomicLong();

    /** Whether the run must fail once no task is left. The thread that sets this flag then reads {@link #ended}. */
    private volatile boolean isFailing;

    /** Creates a fan-in. {@code tasks} must be the innermost source, so that closing it leaves the deferred earlier tasks in place. */
    OrderedFailureFanIn(Window window, StageInput input, StageOutput output, String name, Source tasks, TaskCutoff cutoff) {
        super(window, input, output);
        this.name = name;
        this.tasks = tasks;
        this.cutoff = cutoff;
    }

    @Override
    public void attachWorkers(Roster workers) {
        cutoff.attach(workers);
    }

    @Override
    public boolean cutsOffTasks() {
        return true;
    }

    @Override
    public boolean tryCutOff(long index) {
        boolean isExcluded = cutoff.excludes(index);
        if (isExcluded) {
            onEnded();
        }
        return isExcluded;
    }

    @Override
    public void onSucceeded(Object task, long index, Object result) {
        super.onSucceeded(task, index, result);
        onEnded();
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        Map.Entry<Long, Throwable> fatal = record(index, failure);
        if (fatal != null) {
            tasks.close();
            isFailing = true;
            // Wrap the failure, because a task would mistake a TaskTimeoutException for its own timeout.
            Throwable cause = Exceptions.cancelledBy(name + ": an earlier element failed", fatal.getValue());
            cutoff.cutAt(fatal.getKey(), cause);
        }
        cutoff.onOutcomeRecorded();
        results.onOmitted(task);
        put(index, FAILED);
        onEnded();
    }

    /** Returns the fatal failure, if there is one. */
    private synchronized Map.@Nullable Entry<Long, Throwable> record(long index, Throwable failure) {
        unread.put(index, failure);
        if (hasFatal) {
            beyondFatal.add(Objects.requireNonNull(unread.pollLastEntry()).getValue());
        } else {
            hasFatal = !control().tolerates(failure);
        }
        return hasFatal ? unread.lastEntry() : null;
    }

    @Override
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        super.onCancelled(task, index, cause, thrown);
        cutoff.onOutcomeRecorded();
        onEnded();
    }

    @Override
    public void onToleranceExceeded(Throwable last) {
        synchronized (this) {
            atEnd = last;
        }
        isFailing = true;
        failIfNoTaskIsLeft();
    }

    private void onEnded() {
        ended.incrementAndGet();
        if (isFailing) {
            failIfNoTaskIsLeft();
        }
    }

    /** Called by one of the run's threads, so the run cannot finish before the failure is recorded. */
    private void failIfNoTaskIsLeft() {
        if (ended.get() == tasks.claimed() && tasks.exhausted()) {
            control().fail(Objects.requireNonNull(fatalFailure()));
        }
    }

    private synchronized @Nullable Throwable fatalFailure() {
        return hasFatal ? Objects.requireNonNull(unread.lastEntry()).getValue() : atEnd;
    }

    /** Includes the fatal failure, because the run may be cancelled before that failure is due. */
    @Override
    public List<Throwable> failures() {
        List<Throwable> all = new ArrayList<>(beyondFatal.all());
        Throwable fatal = fatalFailure();
        if (fatal != null) {
            all.addFirst(fatal);
        }
        return all;
    }

    @Override
    Object take(Runnable beforeWaiting, Runnable afterWaiting) throws InterruptedException {
        Object next = super.take(beforeWaiting, afterWaiting);
        while (next == FAILED && passTolerated()) {
            next = super.take(beforeWaiting, afterWaiting);
        }
        if (next == FAILED) {
            while (super.take(beforeWaiting, afterWaiting) != ResultSource.END) {} // the stage discards the later results when it is closed
            return ResultSource.END;
        }
        return next;
    }

    /** Skips the failure that the reader has reached, or returns false if it is fatal. */
    private synchronized boolean passTolerated() {
        return !(hasFatal && unread.size() == 1) && unread.pollFirstEntry() != null;
    }
}
