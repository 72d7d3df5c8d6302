package dev.braid.internal.remote;

import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.ClaimBound;
import dev.braid.internal.crew.ElementSource;
import dev.braid.internal.crew.KeyedSource;
import dev.braid.internal.crew.Source;
import dev.braid.internal.crew.TaskEndListener;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.run.EnclosingRun;
import dev.braid.internal.run.TaskWorker;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a run claim as many tasks as the members have capacity for. Each claimed task has a thread that waits for the member, so this bound
 * keeps an infinite iterator from exhausting memory.
 *
 * <p>Elements of a collection do not count toward the bound while they are queued for a per-key slot; otherwise one busy key would leave
 * the members idle. Such elements have no thread and are in memory anyway. Queued elements of an iterator are exempt only up to a
 * <em>lookahead</em>. A queued task resumes only if there is spare capacity, or in place of a task that has finished, so the bound still
 * holds.
 *
 * <p>This source never {@linkplain Source#consumes consumes} tasks, even if the underlying source does, because no member would run the
 * tasks after a cancellation.
 */
final class CapacitySource implements ElementSource, TaskEndListener {

    private final ElementSource tasks;
    private final Consumer<EnclosingRun> begin;
    private final boolean inMemory;

    /** How many claimed elements are waiting for a per-key slot; written by the threads that queue and dequeue them. */
    private final AtomicLong queued = new AtomicLong();

    /** How many claimed tasks have finished; written by the task threads. */
    private final AtomicLong ended = new AtomicLong();

    /** How many tasks may be claimed but unfinished; written as members respond. */
    private volatile long capacity = 1;

    /** How many queued elements of an iterator do not count toward the capacity; written together with {@link #capacity}. */
    private volatile long lookahead;

    /** The run that claims tasks from this source; written during the first claim. */
    private volatile @Nullable EnclosingRun run;

    /** Creates a source that calls {@code begin} at least once before it hands out the first task. */
    CapacitySource(ElementSource tasks, Consumer<EnclosingRun> begin) {
        this.tasks = tasks;
        this.begin = begin;
        this.inMemory = tasks.size().isPresent();
    }

    /** Sets the capacity. Returns whether the capacity grew, in which case the caller must call {@link #ensureWorkers}. */
    boolean setCapacity(long newCapacity, long newLookahead) {
        boolean grows = newCapacity > capacity || newLookahead > lookahead;
        lookahead = newLookahead;
        capacity = newCapacity;
        return grows;
    }

    void ensureWorkers() {
        EnclosingRun known = run;
        if (known != null) {
            known.ensureWorkers();
        }
    }

    /** Resumes queued tasks whose per-key limit has grown. */
    void applyKeyLimits() {
        EnclosingRun known = run;
        if (known != null && known.source() instanceof KeyedSource keyed && keyed.applyLimits()) {
            known.ensureWorkers();
        }
    }

    /** Returns how many tasks are unclaimed or queued; {@code Long.MAX_VALUE} if their number is unknown. */
    long left() {
        OptionalLong size = tasks.size();
        return size.isPresent() ? size.getAsLong() - tasks.claimed() + queued.get() : Long.MAX_VALUE;
    }

    private boolean hasRoom() {
        return room() > 0;
    }

    private long room() {
        // A queued task is dequeued before its predecessor is counted in `ended`. Reading `ended` before `queued` ensures that such a
        // handoff is never mistaken for spare capacity.
        return capacity - tasks.claimed() + ended.get() + (inMemory ? queued.get() : Math.min(queued.get(), lookahead));
    }

    @Override
    public Claim claim(Worker worker, int maxTasks) throws Throwable {
        if (run == null) { // several threads may get here at once
            begin.accept(((TaskWorker) worker).run());
            run = ((TaskWorker) worker).run();
        }
        return hasRoom() || tasks.exhausted() ? tasks.claim(worker, 1) : Claim.NOT_NOW;
    }

    @Override
    public long available() {
        return hasRoom() ? Math.min(tasks.available(), Math.max(1, room())) : 0;
    }

    @Override
    public boolean onEnded(Object task) {
        ended.incrementAndGet();
        return !tasks.exhausted();
    }

    @Override
    public void onDropped(Object task) {
        ended.incrementAndGet();
    }

    @Override
    public void onQueued() {
        queued.incrementAndGet();
    }

    @Override
    public void onDequeued() {
        queued.decrementAndGet();
    }

    @Override
    public boolean canDequeue() {
        return capacity - tasks.claimed() + ended.get() + queued.get() > 0;
    }

    @Override
    public boolean claimsBatches() {
        return false;
    }

    // Delegated to the underlying source

    @Override
    public void readThrough(Function<Supplier<?>, ? extends @Nullable Object> reader) {
        tasks.readThrough(reader);
    }

    @Override
    public void boundBy(ClaimBound room) {
        tasks.boundBy(room);
    }

    @Override
    public void drainTo(ObjLongConsumer<Object> rest) {
        tasks.drainTo(rest);
    }

    @Override
    public boolean exhausted() {
        return tasks.exhausted();
    }

    @Override
    public void close() {
        tasks.close();
    }

    @Override
    public long claimed() {
        return tasks.claimed();
    }

    @Override
    public OptionalLong sizeSoFar() {
        return tasks.sizeSoFar();
    }

    @Override
    public OptionalLong size() {
        return tasks.size();
    }
}
