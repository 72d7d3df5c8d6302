package dev.braid.internal.crew;

import dev.braid.internal.host.IntrusiveList;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many tasks with equal keys run at once. Takes tasks from another source; a task whose key has no free slot is <em>set
 * aside</em>, and later tasks pass it as long as more may be set aside.
 *
 * <p><b>Looking ahead.</b> One thread at a time claims from the other source, and no other queues for that, as in {@link IteratorSource}.
 * So the other source, the key function and the keys, which are users' code and may block, are called without a lock, in the order of the
 * tasks. The thread counts the task that it is about to claim among those set aside, so the source is never {@link #exhausted()} in
 * between.
 *
 * <p><b>Passing on a slot.</b> When a task ends, its slot goes to the first waiting task with the same key. That task is <em>ready</em>
 * from then on: any thread claims it before anything else, even while another thread blocks looking ahead. So no task overtakes another
 * with the same key, and a slot is free only if no task waits for it.
 *
 * <p>Claims return a {@link KeyedTask}; the thread that runs it reports {@linkplain #onEnded its end}.
 */
public final class KeyedSource implements Source {

    /** A task claimed from the other source, with the slots of its key. */
    public static final class KeyedTask extends IntrusiveList.Node<KeyedTask> {

        private final long index;
        private final Object task;

        /** Null if its key has no limit. */
        private final @Nullable KeySlots slots;

        private final @Nullable Throwable failure;

        private KeyedTask(long index, Object task, @Nullable KeySlots slots, @Nullable Throwable failure) {
            this.index = index;
            this.task = task;
            this.slots = slots;
            this.failure = failure;
        }

        /** Returns the task itself, given {@code task} as a source gives it: with the slots of its key if the run has a limit per key. */
        public static Object unwrap(Object task) {
            return task instanceof KeyedTask keyed ? keyed.task : task;
        }

        public long index() {
            return index;
        }

        public Object task() {
            return task;
        }

        /** Returns its key; null if it has none. */
        public @Nullable Object key() {
            return slots == null ? null : slots.key;
        }

        /** Returns what its key function threw, or null. Such a task is not set aside; it fails with this. */
        public @Nullable Throwable failure() {
            return failure;
        }
    }

    /** The slots of one key. */
    private static final class KeySlots extends IntrusiveList.Node<KeySlots> {

        private final Object key;

        // Both guarded by the source.
        private int taken;
        private final IntrusiveList<KeyedTask> waiting = new IntrusiveList<>();

        private KeySlots(Object key) {
            this.key = key;
        }
    }

    private static final int SPINS = 1 << 7;

    private static final VarHandle INSIDE;

    static {
        try {
            INSIDE = MethodHandles.lookup().findVarHandle(KeyedSource.class, "inside", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Source tasks;
    private final Function<Object, ? extends @Nullable Object> keyOf;
    private final int limit;
    private final long window;

    /** The slots of each key that is in use or was a moment ago; used by the thread that looks ahead. */
    private final Map<Object, KeySlots> slotsByKey = new HashMap<>();

    /** Whether a thread looks ahead; set by CAS, cleared by a plain volatile write. */
    private volatile boolean inside;

    /** Whether claims fail from now on; written by the closing thread. Never true if the other source {@linkplain #consumes consumes}. */
    private volatile boolean closed;

    // All guarded by this. The volatile ones are also read without the lock.
    private final IntrusiveList<KeyedTask> ready = new IntrusiveList<>();
    private final IntrusiveList<KeySlots> full = new IntrusiveList<>(); // those for which tasks wait
    private final IntrusiveList<KeySlots> idle = new IntrusiveList<>(); // those that no task has, to be forgotten

    /** The tasks that will never run, if they are kept. */
    private final IntrusiveList<KeyedTask> dropped = new IntrusiveList<>();

    /** Written before the first claim. */
    private boolean keepsDropped;

    /** How many tasks are set aside: waiting ones, ready ones, and the one that is being claimed. */
    private volatile long asideCount;

    /** How many tasks are ready. */
    private volatile int readyCount;

    /** Whether the other source needs to know of the end of each task. */
    private final boolean tracksEnds;

    /**
     * Creates a source over {@code tasks}.
     *
     * @param keyOf returns a task's key; null for a task without a limit
     * @param limit how many tasks with equal keys may run at once
     * @param window how many tasks may be set aside
     */
    public KeyedSource(Source tasks, Function<Object, ? extends @Nullable Object> keyOf, int limit, long window) {
        this.tasks = tasks;
        this.keyOf = keyOf;
        this.limit = limit;
        this.window = window;
        this.tracksEnds = tasks.tracksEnds();
    }

    @Override
    public Claim claim(Worker worker, int maxTasks) throws Throwable {
        VarHandle.fullFence(); // as Source demands: a thread that closes after this sees the phase of this worker
        for (int spins = SPINS; ; spins--) {
            if (assignReadyTask(worker)) {
                return Claim.TASK;
            }
            if (exhausted()) {
                return Claim.NONE;
            }
            if (!inside) {
                if (!hasRoom() || tasks.exhausted()) {
                    return Claim.NOT_NOW;
                }
                if (INSIDE.compareAndSet(this, false, true)) {
                    try {
                        return lookAhead(worker);
                    } finally {
                        inside = false;
                    }
                }
            }
            if (spins == 0) {
                return Claim.NOT_NOW;
            }
            Thread.onSpinWait();
        }
    }

    private synchronized boolean assignReadyTask(Worker worker) {
        KeyedTask next = closed ? null : ready.poll();
        if (next == null) {
            return false;
        }
        readyCount--;
        asideCount--;
        worker.assign(next.index, next);
        return true;
    }

    /** Claims tasks and sets them aside until one has a slot. Called by the thread that looks ahead. */
    private Claim lookAhead(Worker worker) throws Throwable {
        while (reserveAside()) {
            Claim claim = Claim.NONE;
            try {
                claim = tasks.claim(worker, 1);
            } finally {
                if (claim != Claim.TASK) {
                    releaseAside();
                }
            }
            if (claim != Claim.TASK) {
                return claim == Claim.NONE && !exhausted() ? Claim.NOT_NOW : claim;
            }
            long index = worker.index();
            Object task = tasks.task(worker);
            tasks.forget(worker, index);
            KeyedTask keyed = resolveKey(index, task);
            if (closed) {
                keepDropped(keyed); // too late to run
                reportDropped(keyed.task);
                return Claim.NONE;
            }
            if (admit(keyed)) {
                worker.assign(keyed.index, keyed);
                return Claim.TASK;
            }
            if (closed) {
                dropAside(); // the closing thread may have missed this task
                return Claim.NONE;
            }
            if (assignReadyTask(worker)) {
                return Claim.TASK;
            }
        }
        return Claim.NOT_NOW;
    }

    private boolean hasRoom() {
        return asideCount < window;
    }

    private synchronized boolean reserveAside() {
        boolean room = hasRoom();
        asideCount += room ? 1 : 0;
        return room;
    }

    private synchronized void releaseAside() {
        asideCount--;
    }

    private KeyedTask resolveKey(long index, Object task) {
        forgetIdle();
        try {
            return withKey(index, task);
        } catch (OutOfMemoryError full) {
            reportDropped(task);
            releaseAside(); // or the task would count as set aside for ever
            throw full;
        }
    }

    private KeyedTask withKey(long index, Object task) {
        try {
            Object key = keyOf.apply(task);
            return new KeyedTask(index, task, key == null ? null : slotsByKey.computeIfAbsent(key, KeySlots::new), null);
        } catch (Throwable t) {
            return new KeyedTask(index, task, null, t);
        }
    }

    /** Takes a slot for the task, or has it wait for one. */
    private synchronized boolean admit(KeyedTask keyed) {
        KeySlots slots = keyed.slots;
        if (slots != null && slots.taken == limit) {
            if (slots.waiting.isEmpty()) {
                full.add(slots);
            }
            slots.waiting.add(keyed);
            return false;
        }
        if (slots != null) {
            idle.remove(slots);
            slots.taken++;
        }
        asideCount--;
        return true;
    }

    @Override
    public boolean consumes() {
        return tasks.consumes();
    }

    @Override
    public boolean keepUnstarted() {
        keepsDropped = tasks.keepUnstarted();
        return keepsDropped;
    }

    @Override
    public void drainTo(TaskConsumer rest) {
        dropAside(); // the thread that closed this may still be at it
        for (KeyedTask keyed = pollDropped(); keyed != null; keyed = pollDropped()) {
            rest.accept(keyed.index, keyed.task);
        }
        tasks.drainTo(rest);
    }

    private synchronized @Nullable KeyedTask pollDropped() {
        return dropped.poll();
    }

    @Override
    public boolean tracksEnds() {
        return true;
    }

    @Override
    public boolean onEnded(Object task) {
        KeyedTask keyed = (KeyedTask) task;
        boolean handedOver = handOver(keyed);
        return (tracksEnds && tasks.onEnded(keyed.task)) || handedOver;
    }

    /** Passes the slot of a task that has ended to the first task that waits for it; returns whether there was one. */
    private synchronized boolean handOver(KeyedTask keyed) {
        KeySlots slots = keyed.slots;
        if (slots == null || closed) {
            return false;
        }
        KeyedTask next = pollWaiting(slots);
        if (next != null) {
            ready.add(next);
            readyCount++;
            return true;
        }
        slots.taken--;
        if (slots.taken == 0) {
            idle.add(slots);
        }
        return false;
    }

    private @Nullable KeyedTask pollWaiting(KeySlots slots) {
        KeyedTask next = slots.waiting.poll();
        if (slots.waiting.isEmpty()) {
            full.remove(slots);
        }
        return next;
    }

    /** Drops the tasks that are set aside: they will never run. Several threads may do this at once. */
    private void dropAside() {
        for (KeyedTask keyed = takeAside(); keyed != null; keyed = takeAside()) {
            reportDropped(keyed.task);
        }
    }

    private synchronized @Nullable KeyedTask takeAside() {
        KeyedTask next = ready.poll();
        KeySlots slots = full.first();
        if (next == null && slots != null) {
            next = pollWaiting(slots);
        }
        if (next != null) {
            keepDropped(next); // in this step, or another thread could find it nowhere
        }
        return next;
    }

    private synchronized void keepDropped(KeyedTask keyed) {
        if (keepsDropped) {
            dropped.add(keyed);
        }
    }

    private void reportDropped(Object task) {
        if (tracksEnds) {
            tasks.onDropped(task);
        }
    }

    /** Forgets keys without tasks, so that memory does not grow with the number of keys. */
    private void forgetIdle() {
        for (KeySlots slots = pollIdle(); slots != null; slots = pollIdle()) {
            forget(slots); // stays unused: only the thread that looks ahead takes a free slot
        }
    }

    private void forget(KeySlots slots) {
        try {
            slotsByKey.remove(slots.key, slots);
        } catch (Throwable _) {
            // The key's own equals or hashCode threw. They worked before, so the key has changed, and no task finds its slots again anyway.
        }
    }

    private synchronized @Nullable KeySlots pollIdle() {
        return idle.poll();
    }

    @Override
    public boolean hasAside() {
        return asideCount > (inside ? 1 : 0);
    }

    /** Returns how many keys are known, for tests. */
    int keys() {
        return slotsByKey.size();
    }

    @Override
    public void onIdle() {
        tasks.onIdle();
    }

    @Override
    public long available() {
        if (closed) {
            return 0;
        }
        int now = readyCount;
        long ahead = !inside && hasRoom() ? tasks.available() : 0;
        return ahead > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + ahead;
    }

    @Override
    public boolean exhausted() {
        return closed || (tasks.exhausted() && asideCount == 0); // in this order: the last task counts as set aside first
    }

    @Override
    public void close() {
        closed = !consumes(); // if it consumes, tasks that are set aside are still passed on
        tasks.close();
        VarHandle.fullFence();
        if (closed) {
            dropAside();
        }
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
