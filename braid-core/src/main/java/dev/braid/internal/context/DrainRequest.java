package dev.braid.internal.context;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Context;
import dev.braid.internal.host.IntrusiveList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The request to drain a cancellable context, and the runs that listen for it. */
public final class DrainRequest {

    /** The cause of the first request, or null; written under the lock. */
    private volatile @Nullable Throwable cause;

    /** The runs that a request has yet to reach. */
    @GuardedBy("this")
    private final IntrusiveList<Listener> listeners = new IntrusiveList<>();

    private final class Listener extends IntrusiveList.Node<Listener> implements Context.Registration {

        private final Consumer<Throwable> action;

        Listener(Consumer<Throwable> action) {
            this.action = action;
        }

        @Override
        public boolean remove() {
            synchronized (DrainRequest.this) {
                return listeners.remove(this);
            }
        }
    }

    DrainRequest() {}

    boolean isMade() {
        return cause != null;
    }

    /** Makes the request, and returns whether it is the first. All listeners have been called by then. */
    boolean make(Throwable reason) {
        boolean isFirst;
        List<Listener> pending = new ArrayList<>();
        synchronized (this) {
            isFirst = cause == null;
            cause = isFirst ? reason : cause;
            for (Listener next = listeners.first(); next != null; next = listeners.next(next)) {
                pending.add(next);
            }
        }
        for (Listener listener : pending) {
            listener.action.accept(Objects.requireNonNull(cause));
            listener.remove(); // only now, so that a concurrent request does not return before the run is draining
        }
        return isFirst;
    }

    /** Passes the cause to {@code action} when the request is made, or at once if it has been. The action may be called repeatedly. */
    public Context.Registration listen(Consumer<Throwable> action) {
        var listener = new Listener(action);
        synchronized (this) {
            listeners.add(listener);
        }
        Throwable known = cause;
        if (known != null) {
            action.accept(known);
        }
        return listener;
    }
}
