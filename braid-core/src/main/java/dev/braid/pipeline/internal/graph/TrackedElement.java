package dev.braid.pipeline.internal.graph;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.run.OwnedTask;
import dev.braid.pipeline.internal.result.PendingResult;
import dev.braid.pipeline.internal.result.ResultTracker;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a result that has a discard handler, or an element that contains such results. The wrapper holds one counted reference to each
 * result. Stages access the wrapper through {@link Ownership}.
 */
public final class TrackedElement extends IntrusiveList.Node<TrackedElement> implements OwnedTask {

    private final Object value;

    /** The results that this element carries; never empty. */
    private final List<PendingResult> results;

    /** The cached result of {@link #argument()}, or null until that method is first called. */
    @GuardedBy("this")
    private @Nullable Object argument;

    /**
     * The number of user function calls that were given the value and have not returned it as their result. With retries or hedging,
     * there can be more than one.
     */
    @GuardedBy("this")
    private int loans;

    @GuardedBy("this")
    private boolean released;

    /** The buffer that most recently received this element, if any. Written by the thread that adds the element to the buffer. */
    private volatile @Nullable HeldElements holder;

    /** Creates an element for one result. The element takes over the caller's reference to that result. */
    public TrackedElement(Object value, PendingResult result) {
        this(value, List.of(result));
    }

    private TrackedElement(Object value, List<PendingResult> results) {
        this.value = value;
        this.results = results;
    }

    /** Returns an element for {@code container}, a list or outcome that holds {@code results}. Adds a reference to each result. */
    static TrackedElement containing(Object container, List<PendingResult> results) {
        var element = new TrackedElement(container, results);
        element.tracker().share(results);
        return element;
    }

    /** Returns the user's object. */
    @Override
    public Object wrapped() {
        return value;
    }

    public List<PendingResult> results() {
        return results;
    }

    /** Returns the user's object, to be passed to a function that may return it unchanged. */
    synchronized Object argument() {
        if (argument == null) {
            argument = ResultIds.uncached(value);
        }
        return argument;
    }

    @Override
    public boolean isPassedOnAs(@Nullable Object result) {
        return result == argument();
    }

    /** Returns a copy that holds its own references to the results. */
    TrackedElement share() {
        return containing(value, results);
    }

    /** Records that the value is being passed to user code. Returns false if the results have already been discarded. */
    synchronized boolean lend() {
        if (loans == 0 && !tracker().lend(results)) {
            return false;
        }
        loans++;
        return true;
    }

    /** Records that one attempt of a task has returned the value. The task may still be retried or cancelled. */
    public synchronized void endLoan() {
        if (loans == 1) {
            takeBack();
        } else if (loans > 1) {
            loans--;
        }
    }

    /** Records that user code has passed the value on. Ends all loans, including any to earlier attempts that threw. */
    @Override
    public synchronized void takeBack() {
        if (loans > 0) {
            loans = 0;
            tracker().takeBack(results);
        }
    }

    /** Releases this element's references to its results, which may invoke discard handlers. Idempotent. */
    void release() {
        synchronized (this) {
            if (released) {
                return;
            }
            released = true;
        }
        HeldElements known = holder;
        if (known != null) {
            known.remove(this);
        }
        tracker().release(results);
    }

    @Override
    public void onHandedOver() {
        lend();
        release();
    }

    @Nullable HeldElements holder() {
        return holder;
    }

    void setHolder(@Nullable HeldElements holder) {
        this.holder = holder;
    }

    ResultTracker tracker() {
        return results.getFirst().tracker();
    }
}
