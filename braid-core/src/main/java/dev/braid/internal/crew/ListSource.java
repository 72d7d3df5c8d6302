package dev.braid.internal.crew;

import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** A source whose tasks are known in advance, so a claim is a single atomic addition. */
public final class ListSource implements ElementSource, IndexedTasks {

    // Far above any list's size, yet low enough that further claim attempts cannot overflow the counter.
    private static final long CLOSED = Long.MAX_VALUE / 2;

    private static final VarHandle NEXT = MethodHandles.arrayElementVarHandle(long[].class);

    // All threads write the counter, so it is padded to avoid false sharing. With only a few tasks, there are too few writes for the
    // padding to pay off.
    private static final int PADDING = 16;
    private static final int MAX_SIZE_WITHOUT_PADDING = 64;

    private final List<?> tasks;

    /**
     * Holds the next index to claim, at position {@link #at}. Each claim increases the index, and {@link #close()} sets it to
     * {@link #CLOSED}.
     */
    private final long[] next;

    private final int at;
    private final int size;

    /** Limits claims to the buffer space available for results; null if claims are unbounded. Written before the first claim. */
    private @Nullable ClaimBound room;

    /** How many tasks had been claimed when the source was closed; written once, by the first thread to close it. */
    private volatile long claimedAtClose = -1;

    /** Creates a source of {@code tasks}, which are not copied: the list must not change. */
    public ListSource(List<?> tasks) {
        this.tasks = tasks;
        this.size = tasks.size();
        this.at = size <= MAX_SIZE_WITHOUT_PADDING ? 0 : PADDING;
        this.next = new long[2 * at + 1];
    }

    @Override
    public void boundBy(ClaimBound room) {
        this.room = room;
    }

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        if (room != null) {
            return claim(worker, maxTasks, room);
        }
        long index = (long) NEXT.getAndAdd(next, at, (long) maxTasks);
        if (index >= size) {
            return Claim.NONE;
        }
        worker.assign(index, (int) Math.min(maxTasks, size - index), this);
        return Claim.TASK;
    }

    private Claim claim(Worker worker, int maxTasks, ClaimBound room) {
        while (true) {
            long index = position();
            if (index >= size) {
                VarHandle.fullFence(); // Source requires a fence in every claim
                return Claim.NONE;
            }
            int count = (int) Math.min(Math.min(maxTasks, size - index), room.roomAfter(index));
            if (count == 0) {
                return Claim.NOT_NOW;
            }
            if (NEXT.compareAndSet(next, at, index, index + count)) {
                worker.assign(index, count, this);
                return Claim.TASK;
            }
        }
    }

    @Override
    public boolean claimsBatches() {
        return true;
    }

    @Override
    public @Nullable Object get(long index) {
        return index >= 0 && index < size ? tasks.get((int) index) : null;
    }

    @Override
    public void forget(long index) {}

    @Override
    public long available() {
        long position = position();
        long left = Math.max(0, size - position);
        return room == null || left == 0 ? left : Math.min(left, room.roomAfter(position));
    }

    @Override
    public boolean exhausted() {
        return position() >= size;
    }

    @Override
    public void close() {
        long position = (long) NEXT.getAndSet(next, at, CLOSED);
        if (position < CLOSED) {
            claimedAtClose = Math.min(position, size);
        }
    }

    @Override
    public void drainTo(ObjLongConsumer<Object> rest) {
        for (int index = (int) claimed(); index < size; index++) {
            rest.accept(tasks.get(index), index);
        }
    }

    @Override
    public long claimed() {
        long position = position();
        if (position < CLOSED) {
            return Math.min(position, size);
        }
        for (long spin = 0; claimedAtClose < 0; ) { // close() has set the counter, but has not written claimedAtClose yet
            spin = Spinner.backOff(spin);
        }
        return claimedAtClose;
    }

    @Override
    public OptionalLong size() {
        return OptionalLong.of(size);
    }

    private long position() {
        return (long) NEXT.getVolatile(next, at);
    }
}
