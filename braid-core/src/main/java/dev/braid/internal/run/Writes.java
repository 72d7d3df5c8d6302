package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Failures;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.run.Write.UnkeyedWrites;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides, for every form, which results of one call go to their {@linkplain dev.braid.FanOut#handlingDiscarded undo action}. Thread-safe.
 * Actions run outside the lock.
 *
 * <p>Each result is a {@linkplain WriteClaim claim} on a {@link Write}. Results with equal keys claim the same write, and an ID is its own
 * key. A write is undone once, when its last pending claim is dropped, unless another one has been delivered.
 *
 * <p>Any other object is a write of its own. If it equals another object, it may be the same row or a second reservation, and either guess
 * loses data. So its undo waits while an equal object is pending. If that object is delivered, the write stays in place, and the call must
 * fail with the {@linkplain #refusal refusal}. A call that delivers everything at its end first {@linkplain WriteClaim#promise promises}
 * its results and {@linkplain #checkPromised checks} them, so that it can still fail and undo them all.
 */
public final class Writes {

    private static final String REMEDY = "; use handlingDiscarded(type, key, action) with a key that identifies the write, such as its"
            + " row's ID, or with the key result -> new Object() if each result is a write of its own";

    /** The writes that are pending, waiting or remembered, in the order of their first results. */
    @GuardedBy("this")
    private final SequencedMap<Write, Write> known = new LinkedHashMap<>();

    @GuardedBy("this")
    private final UnkeyedWrites pending = new UnkeyedWrites();

    /** The dropped writes that equal a pending one. */
    @GuardedBy("this")
    private final UnkeyedWrites waiting = new UnkeyedWrites();

    @GuardedBy("this")
    private final UnkeyedWrites delivered = new UnkeyedWrites();

    /** The remembered deliveries, oldest first. Keys are small, so scopes and pipelines remember more of them. */
    @GuardedBy("this")
    private final Queue<Write> recentKeys = new ArrayDeque<>(0);

    @GuardedBy("this")
    private final Queue<Write> recentObjects = new ArrayDeque<>(0);

    @GuardedBy("this")
    private long keyWindow;

    @GuardedBy("this")
    private long objectWindow;

    /** Whether nothing more will be delivered, so that no undo needs to wait for an equal object. */
    @GuardedBy("this")
    private boolean isFinishing;

    @GuardedBy("this")
    private boolean hasLeftWrite;

    @GuardedBy("this")
    private @Nullable Consumer<IllegalStateException> refusalListener;

    /** Written once, under the lock; non-null means that the call must fail. */
    private volatile @Nullable IllegalStateException refusal;

    /** Creates an instance that remembers the given numbers of deliveries with and without a key. */
    public Writes(long keyWindow, long objectWindow) {
        this.keyWindow = keyWindow;
        this.objectWindow = objectWindow;
    }

    /** Creates an instance that remembers the last {@code window} deliveries. */
    public Writes(long window) {
        this(window, window);
    }

    /** Remembers at least the given numbers of deliveries with and without a key from now on. */
    public synchronized void widenTo(long keys, long objects) {
        keyWindow = Math.max(keyWindow, keys);
        objectWindow = Math.max(objectWindow, objects);
    }

    /** Adds a pending result. Returns null if {@code handler} has no undo action for it. */
    public @Nullable WriteClaim add(@Nullable Object result, DiscardHandler handler) {
        Write write = writeOf(result, handler);
        return write == null ? null : claim(write);
    }

    /** Adds a result that the call loses after all, even if it has been delivered before. */
    void takeBack(@Nullable Object result, DiscardHandler handler) {
        Write candidate = writeOf(result, handler);
        if (candidate != null) {
            synchronized (this) {
                Write write = claim(candidate).write;
                write.undo = candidate.undo;
                write.stays = false;
                write.moveTo(pending);
            }
        }
    }

    /** Returns whether two results are one write. */
    boolean areOne(@Nullable Object result, Object other, DiscardHandler handler) {
        Write write = writeOf(result, handler);
        return write != null && write.equals(writeOf(other, handler));
    }

    /** Refuses to deliver {@code result} and to undo {@code other}, a different object, if the two may be one write. */
    void refuseIfEqual(@Nullable Object result, Object other, DiscardHandler handler) {
        Write write = writeOf(result, handler);
        Write ofOther = writeOf(other, handler);
        if (write != null && ofOther != null && write.mayBe(ofOther)) {
            refuse(write);
        }
    }

    private @Nullable Write writeOf(@Nullable Object result, DiscardHandler handler) {
        Object action = handler.undoActionOf(result);
        if (result == null || action == null) {
            return null;
        }
        Object key = null;
        try {
            key = handler.keyOf(result);
        } catch (Throwable thrown) {
            refuse(new IllegalStateException("FanOut.handlingDiscarded: the key function failed for a " + typeOf(result), thrown));
        }
        return new Write(result, handler, action, key);
    }

    private synchronized WriteClaim claim(Write candidate) {
        Write write = known.computeIfAbsent(candidate, _ -> candidate);
        if (!write.stays) {
            write.moveTo(pending);
        }
        write.pending++;
        return new WriteClaim(write);
    }

    /** One result's share in a write. It is pending until it is delivered, skipped, dropped or withdrawn, whichever comes first. */
    public final class WriteClaim {

        // All mutable fields are guarded by the lock of the enclosing instance.
        private final Write write;
        private boolean isPromised;
        private boolean isSettled;

        private WriteClaim(Write write) {
            this.write = write;
        }

        /** Returns an object that is the same for all claims on the write. */
        public Object write() {
            return write;
        }

        public boolean hasKey() {
            return write.hasKey();
        }

        /** Records that the call will deliver the result if it succeeds. */
        public void promise() {
            synchronized (Writes.this) {
                if (!isSettled && !isPromised) {
                    isPromised = true;
                    write.promised++;
                }
            }
        }

        /** Takes back a {@link #promise}. */
        public void breakPromise() {
            synchronized (Writes.this) {
                write.promised -= isPromised ? 1 : 0;
                isPromised = false;
            }
        }

        /** Records that user code gets the result. Returns false if the write has been undone. */
        public boolean deliver() {
            settle(() -> onDelivered(write));
            synchronized (Writes.this) {
                return !write.isUndone;
            }
        }

        /** Leaves the write in place, although user code does not get the result. An equal object may still be undone. */
        public void skip() {
            settle(() -> remember(write));
        }

        /** Undoes the write, unless the call delivers it. If that is still open, the last pending claim decides. */
        public void drop() {
            settle(() -> write.isDropped = true);
        }

        /** Like {@link #drop}, for an attempt that is retried. The next attempt writes again, so an equal object does not matter. */
        public void dropBeforeRetry() {
            boolean isAlone;
            synchronized (Writes.this) {
                isAlone = !isSettled && !write.stays && write.pending == 1;
                if (isAlone) {
                    markUndone(write);
                }
            }
            if (isAlone) {
                write.undo();
            }
            drop();
        }

        /** Removes this claim, as if no task had returned the result. Calls no action, so the caller may hold a lock. */
        public void withdraw() {
            synchronized (Writes.this) {
                if (!isSettled) {
                    isSettled = true;
                    breakPromise();
                    write.pending--;
                    forgetIfUnused(write);
                }
            }
        }

        /** Remembers the write beyond the window, until {@link #unretain} is called. */
        public void retain() {
            synchronized (Writes.this) {
                write.retainers++;
            }
        }

        public void unretain() {
            synchronized (Writes.this) {
                write.retainers--;
                forgetIfUnused(write);
            }
        }

        private void settle(Runnable change) {
            List<Write> due = List.of();
            synchronized (Writes.this) {
                if (!isSettled && !write.isUndone) {
                    isSettled = true;
                    breakPromise();
                    change.run();
                    due = --write.pending == 0 ? decide(write) : due;
                }
            }
            due.forEach(Write::undo);
        }
    }

    private synchronized void onDelivered(Write write) {
        remember(write);
        write.moveTo(delivered);
        waiting.allEqual(write).forEach(this::leaveInPlace);
    }

    private synchronized void remember(Write write) {
        write.stays = true;
        write.deliveries++;
        write.undo = write.hasKey() ? null : write.undo;
        Queue<Write> recent = write.hasKey() ? recentKeys : recentObjects;
        recent.add(write);
        if (recent.size() > (write.hasKey() ? keyWindow : objectWindow)) {
            Write oldest = recent.remove();
            oldest.deliveries--;
            forgetIfUnused(oldest);
        }
    }

    /** Returns the writes to undo, now that {@code write} has no pending claim: itself, and those that have waited for it. */
    @GuardedBy("this")
    private List<Write> decide(Write write) {
        if (write.set == pending) {
            write.moveTo(null);
        }
        boolean isDue = write.isDropped && !write.stays;
        if (isDue && delivered.hasEqual(write)) {
            leaveInPlace(write);
            return List.of();
        }
        forgetIfUnused(write);
        if (!isDue && waiting.isEmpty()) {
            return List.of();
        }
        if (!isFinishing && pending.hasEqual(write)) {
            write.moveTo(isDue ? waiting : write.set);
            return List.of();
        }
        List<Write> due = Stream.concat(waiting.allEqual(write).stream(), Stream.of(write).filter(_ -> isDue)).toList();
        due.forEach(this::markUndone);
        return due;
    }

    private synchronized void leaveInPlace(Write write) {
        refuse(write);
        if (!hasLeftWrite) { // the exception may never reach the caller, for example if another one has too many suppressed exceptions
            hasLeftWrite = true;
            BraidLog.log(Level.WARNING, "a discarded result was not undone", Objects.requireNonNull(refusal));
        }
        write.stays = true;
        write.moveTo(null);
        forgetIfUnused(write);
    }

    private synchronized void markUndone(Write write) {
        write.isUndone = true;
        forget(write);
    }

    private synchronized void forgetIfUnused(Write write) {
        if (write.pending == 0 && write.deliveries == 0 && write.retainers == 0 && (write.stays || !write.isDropped)) {
            forget(write);
        }
    }

    @GuardedBy("this")
    private void forget(Write write) {
        write.moveTo(null);
        if (known.get(write) == write) { // otherwise, a later result has started a new write
            known.remove(write);
        }
    }

    // The end of the call

    /** Refuses the call if it would deliver a promised result, and undo an equal one. Assumes that all other results will be dropped. */
    public synchronized void checkPromised() {
        var dropped = new UnkeyedWrites();
        for (Write write : known.keySet()) {
            if (!write.hasKey() && !write.stays && write.promised == 0) {
                dropped.add(write);
            }
        }
        for (Write write : dropped.isEmpty() ? List.<Write>of() : known.keySet()) {
            if (refusal == null && (write.promised > 0 || write.set == delivered) && dropped.hasEqual(write)) {
                refuse(write);
            }
        }
    }

    /** Leaves the promised writes in place, because the call has succeeded. */
    public synchronized void keepPromised() {
        known.keySet().forEach(write -> write.stays |= write.promised > 0);
    }

    /** Takes back all promises. */
    public synchronized void breakPromises() {
        known.keySet().forEach(write -> write.promised = 0);
    }

    /** Declares that nothing more will be delivered. */
    public synchronized void stopDelivering() {
        isFinishing = true;
    }

    /** Drops all pending claims, and forgets the deliveries. Called when no task is running; later calls do nothing. */
    public void dropRest() {
        for (Write write = nextToUndo(); write != null; write = nextToUndo()) {
            write.undo();
        }
    }

    private synchronized @Nullable Write nextToUndo() {
        isFinishing = true;
        while (!known.isEmpty()) {
            Write write = known.pollFirstEntry().getKey();
            if (write.stays || (write.pending == 0 && !write.isDropped)) {
                write.moveTo(write.set == delivered ? delivered : null);
                continue;
            }
            if (!delivered.hasEqual(write)) {
                markUndone(write);
                return write;
            }
            leaveInPlace(write);
        }
        recentKeys.clear();
        recentObjects.clear();
        delivered.clear();
        return null;
    }

    // Refusal

    /** Returns the exception with which the call must fail, or null. */
    public @Nullable IllegalStateException refusal() {
        return refusal;
    }

    /** Throws the refusal, if any. */
    public void throwIfRefused() {
        IllegalStateException known = refusal;
        if (known != null) {
            throw known;
        }
    }

    /** Adds the refusal, if any, to the exception of a call that has failed anyway. */
    public void attachRefusalTo(Throwable thrown) {
        IllegalStateException known = refusal;
        if (known != null) {
            Failures.suppress(thrown, List.of(known));
        }
    }

    /** Passes the refusal to {@code listener} as soon as there is one, because the call has returned and can no longer fail. */
    public synchronized void onRefusal(Consumer<IllegalStateException> listener) {
        refusalListener = listener;
        IllegalStateException known = refusal;
        if (known != null) {
            listener.accept(known);
        }
    }

    private void refuse(Write write) {
        if (refusal == null) {
            refuse(new IllegalStateException("FanOut.handlingDiscarded: a discarded " + typeOf(write.result())
                    + " equals one that is delivered, so undoing it might undo both" + REMEDY));
        }
    }

    private synchronized void refuse(IllegalStateException exception) {
        if (refusal == null) {
            refusal = exception;
            if (refusalListener != null) {
                refusalListener.accept(exception);
            }
        }
    }

    private static String typeOf(Object result) {
        return result.getClass().getName();
    }
}
