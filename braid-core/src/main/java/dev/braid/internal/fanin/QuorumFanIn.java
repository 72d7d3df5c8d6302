package dev.braid.internal.fanin;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Failures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The fan-in for {@code quorum} and {@code firstSuccess}: collects the first successes in completion order. Fails as soon as too few tasks
 * are left to reach the quorum.
 */
public final class QuorumFanIn<V extends @Nullable Object, R extends @Nullable Object> extends FanIn<V, List<R>> {

    private static final long UNKNOWN = -1;

    private final String form;
    private final int needed;
    private final ResultMapper<V, R> mapper;
    private final Failures failures = new Failures();

    @GuardedBy("this")
    private final List<R> successes = new ArrayList<>();

    @GuardedBy("this")
    private long tasks = UNKNOWN;

    @GuardedBy("this")
    private long failed;

    @GuardedBy("this")
    private boolean impossible;

    /**
     * Whether the run was cancelled because the quorum was reached. The thread that completes the quorum writes this field before the join.
     */
    private boolean satisfied;

    public QuorumFanIn(String form, int needed, ResultMapper<V, R> mapper) {
        this.form = form;
        this.needed = needed;
        this.mapper = mapper;
    }

    @Override
    public boolean isRace() {
        return true;
    }

    @Override
    public void onSucceeded(Object task, long index, V value) {
        if (addSuccess(mapper.toResult(task, value)) && control().cancelRest()) {
            satisfied = true;
        }
    }

    /** Returns whether this success completes the quorum. */
    private synchronized boolean addSuccess(R value) {
        if (successes.size() == needed) {
            return false;
        }
        successes.add(value);
        return successes.size() == needed;
    }

    /** Ignores the policy's failure tolerance, because the size of the quorum determines how many tasks may fail. */
    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        boolean mustFail;
        synchronized (this) {
            failures.add(failure);
            failed++;
            mustFail = markIfImpossible();
        }
        if (mustFail) {
            failRun();
        }
    }

    @Override
    public void onTaskCountKnown(long size) {
        boolean mustFail;
        synchronized (this) {
            tasks = size;
            mustFail = markIfImpossible();
        }
        if (mustFail) {
            failRun();
        }
    }

    /** Checks whether too few tasks are left to reach the quorum. Returns true only for the first call that detects this. */
    @GuardedBy("this")
    private boolean markIfImpossible() {
        boolean changed = !impossible && successes.size() < needed && tasks != UNKNOWN && tasks - failed < needed;
        impossible |= changed;
        return changed;
    }

    private void failRun() {
        List<Throwable> all = failures.all();
        if (all.isEmpty()) {
            control()
                    .fail(new IllegalArgumentException(
                            form + ": " + needed + (needed == 1 ? " success is" : " successes are")
                                    + " required, but the number of tasks is " + taskCount()));
        }
        all.forEach(control()::fail);
    }

    private synchronized long taskCount() {
        return tasks;
    }

    @Override
    public List<Throwable> failures() {
        return failures.all();
    }

    @Override
    public boolean isSatisfied() {
        return satisfied;
    }

    @Override
    public synchronized List<R> result() {
        return Collections.unmodifiableList(successes);
    }

    @Override
    public void forEachValueIn(List<R> result, Consumer<@Nullable Object> action) {
        result.forEach(element -> action.accept(mapper.toValue(element)));
    }
}
