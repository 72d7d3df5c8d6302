package dev.braid.internal.crew;

import dev.braid.internal.host.DelegateThread;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Spinner;
import dev.braid.internal.host.TimeSlice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one source on virtual threads. The crew starts these threads on demand, and joins them.
 *
 * <p><b>Threads on demand.</b> Before a thread runs a task that it has claimed, it ensures that another thread, a <em>spare</em>,
 * is started and waiting for a carrier. This applies as long as tasks remain and the limit allows one more thread. The spare does the same
 * when it arrives, that is, when it gets a carrier. The caller starts the first two threads. If the task is short, the same thread claims
 * the next task. If the task blocks, the spare takes over. Starting spares one at a time leaves carriers idle, so the number of spares
 * doubles while new threads keep arriving and none returns for a second task. The number drops back to one as soon as a thread claims a
 * second task. So a million trivial tasks need a handful of threads, and 100,000 sleeping tasks get 100,000 threads.
 *
 * <p><b>Batches.</b> A thread whose tasks are short claims several at once; the {@link Claimer} decides how many.
 *
 * <p><b>The state</b> is one {@code long}: the number of active threads (from their arrival until they leave), the number of spares, and
 * whether the crew is closed. The crew closes permanently when nothing can be claimed anymore and no thread is active. A spare that gets
 * its carrier later finds the crew closed and exits; nothing waits for it.
 *
 * <p><b>Code that makes tasks claimable calls {@link #ensureWorkers()}.</b> Examples are a thread that has finished using a source and a
 * reader that frees space in a window. A thread whose claim returned {@link Claim#NOT_NOW} checks for tasks again after leaving the crew,
 * so no wakeup is lost.
 *
 * <p><b>Spent threads.</b> An interrupt may close a socket that a thread keeps in a thread-local, so a thread whose task was interrupted
 * leaves the crew for good. Any tasks that remain in its batch stay with its {@link Worker}, and the crew stays open until other threads
 * have run them.
 *
 * <p><b>Idle threads.</b> Normally, a thread exits when it leaves the crew. But threads leave whenever a window is full or an iterator is
 * in use, and the {@link ReaderThreads} must not exit. Such runs therefore {@linkplain #keepThreads keep} their threads: a departing thread
 * parks in {@link IdleThreads} until a new spare wakes it and exits in its place. An idle thread has no {@link Worker} and is not counted
 * in the state, so it is invisible to cancellation, joining and reports. A thread registers as idle <em>before</em> it leaves. The crew
 * cannot have closed by then, so the thread that closes the crew finds and wakes every idle thread. Nor can a new thread take the free slot
 * first, so the number of retained threads stays within the limit.
 *
 * <p>Waking an idle thread without starting a spare slows down short tasks, because the JDK queues a woken thread on the waker's carrier,
 * ahead of new threads. A thread could also keep waking itself, and never release its carrier.
 */
public final class Crew implements CrewControl, Host.TaskThread, UninterruptibleWait.Awaitable {

    private static final int MAX_SPARES = 64;

    private static final int SMALL_SCOPE_FORKS = 3;

    private static final long ONE_ACTIVE = 1;
    private static final long ONE_SPARE = 1L << 32;
    private static final long CLOSED = Long.MIN_VALUE;
    private static final VarHandle STATE;
    private static final VarHandle LENT;
    private static final VarHandle HOLDING_BACK;

    static {
        try {
            var lookup = MethodHandles.lookup();
            STATE = lookup.findVarHandle(Crew.class, "state", long.class);
            LENT = lookup.findVarHandle(Crew.class, "lentSlots", int.class);
            HOLDING_BACK = lookup.findVarHandle(Crew.class, "holdingBack", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Source source;
    private final Work work;
    private final CrewSettings settings;
    private final Roster roster;
    private final CancellationEnforcer enforcer;
    private final @Nullable ClassLoader classLoader = Thread.currentThread().getContextClassLoader();

    /** The packed state: closed, spares, active threads. Updated by CAS by any thread. */
    private volatile long state;

    /** The number of threads allowed beyond the concurrency limit, to replace threads blocked outside a task. Updated atomically. */
    private volatile int lentSlots;

    /** The number of threads in {@link #holdBackThreads}. No thread is started unless this count is 0. Updated atomically. */
    private volatile int holdingBack;

    /**
     * How many threads in a row have claimed their first task without any thread returning for a second task. Races are harmless, because
     * this count only determines how many spares to start.
     */
    private int newWorkerStreak;

    /** Whether the crew was cancelled; written by cancellers before they close the source. */
    private volatile boolean cancelled;

    /**
     * Whether the enforcer is monitoring cancelled tasks. Set by a cancelling thread before it starts the enforcer, and read by the thread
     * that closes the crew.
     */
    private volatile boolean enforcing;

    private final Claimer claimer;
    private final PausedWorkers pausedWorkers;

    /** Limits claims to the buffer space available for results; null if claims are unbounded. Written before the crew starts. */
    private @Nullable ClaimBound room;

    /** Null if threads exit when they leave the crew; written before the crew starts. */
    private @Nullable IdleThreads idleThreads;

    /** Null if any thread may read the input; written before the crew starts. */
    private @Nullable ReaderThreads readers;

    /** Creates a crew that has not started. Its threads get the class loader of the calling thread. */
    public Crew(Source source, Work work, CrewSettings settings, Roster roster) {
        this.roster = roster;
        this.source = source;
        this.work = work;
        this.settings = settings;
        this.claimer = settings.computing() && settings.batches() ? new OptimisticClaimer(this) : new StrictClaimer(this);
        this.pausedWorkers = new PausedWorkers(this);
        this.enforcer = new CancellationEnforcer(this, settings, roster.joiners);
    }

    /** Sets the bound that limits how many tasks may be claimed from the crew's source. */
    public void boundBy(ClaimBound room) {
        this.room = room;
    }

    /**
     * If the settings allow idle threads, makes departing threads park until they are needed again or the crew closes. Called before the
     * crew starts.
     */
    public void keepThreads() {
        if (!settings.threadPerTask() && settings.host().allowsIdleThreads()) {
            idleThreads = new IdleThreads();
        }
    }

    /** Lets only {@link ReaderThreads} read the input. Called after {@link #keepThreads}, before the crew starts. */
    public void keepReaders() {
        if (settings.host().allowsIdleThreads()) {
            readers = new ReaderThreads(settings);
        }
    }

    /** Starts running tasks without blocking. If there are no tasks, the crew is closed by the time this method returns. */
    public void start() {
        if (limit() > 1 && source.available() > 1) {
            startThreadAndSpare();
        }
        ensureWorkers();
        closeIfDone();
    }

    /** Starts a thread and a spare. Both are counted before either starts, so that the first thread does not start a spare of its own. */
    private void startThreadAndSpare() {
        STATE.getAndAdd(this, 2 * ONE_SPARE);
        boolean started = false;
        try {
            started = startThread();
        } finally {
            if (started) {
                startThread();
            } else {
                STATE.getAndAdd(this, -ONE_SPARE);
            }
        }
    }

    /** Waits until no task is running and no more tasks will start. */
    public void join() throws InterruptedException {
        if (!isClosed()) {
            if (cancelled) {
                source.close(); // the cancelling thread may have overflowed its stack before closing the source
                closeIfDone();
            }
            roster.joiners.await(this, enforcer);
        }
        stopTimers(); // the thread that closed the crew may not have done this yet
    }

    @Override
    public void await() throws InterruptedException {
        join();
    }

    public boolean isClosed() {
        return state < 0;
    }

    Source source() {
        return source;
    }

    Work work() {
        return work;
    }

    CrewSettings settings() {
        return settings;
    }

    Roster roster() {
        return roster;
    }

    Claimer claimer() {
        return claimer;
    }

    PausedWorkers pausedWorkers() {
        return pausedWorkers;
    }

    @Nullable ReaderThreads readers() {
        return readers;
    }

    boolean isCancelled() {
        return cancelled;
    }

    @Nullable ClassLoader classLoader() {
        return classLoader;
    }

    @Override
    public Host host() {
        return settings.host();
    }

    /** Stops starting tasks and cancels the running ones. Idempotent; does not block. */
    public void cancel() {
        cancelled = true;
        source.close();
        settings.host().mayYield(); // lets tests switch threads before any worker is cancelled
        long now = settings.host().nanoTime();
        int tasks = 0;
        for (Worker worker = roster.newest(); worker != null; worker = worker.next()) {
            tasks += worker.cancel(worker.epoch(), settings.interrupts(), now) ? 1 : 0;
        }
        pausedWorkers.wakeAll();
        closeIfDone();
        if (lacksWorkerToDrain()) {
            ensureWorkers();
        }
        if (tasks > 0) {
            enforceCancellation(tasks);
        }
    }

    /** Cancels the worker's task, if the worker is still in the given epoch. */
    public void cancel(Worker worker, long epoch) {
        settings.host().mayYield();
        if (worker.cancel(epoch, settings.interrupts(), settings.host().nanoTime())) {
            enforceCancellation(1);
        }
    }

    private void enforceCancellation(int tasks) {
        if (isClosed()) {
            return;
        }
        enforcing = true;
        settings.host().mayYield(); // lets tests switch threads between cancelling the workers and cancelling nested runs
        enforcer.begin(settings.host().nanoTime(), tasks);
        if (isClosed()) {
            enforcer.stop(); // another thread may have closed the crew without seeing the enforcing flag
        }
    }

    @Override
    public void ensureWorkers() {
        ensureWorkers(1);
    }

    /**
     * Called when a scope's owner is about to wait for its forks. If no fork has started yet, the owner starts the spare thread, as
     * {@link #start} does, so that the first worker does not have to. This applies only to small scopes, because it would slow down larger
     * scopes.
     */
    public void beforeJoiningForks() {
        if (roster.newest() == null && source.available() <= SMALL_SCOPE_FORKS) {
            ensureWorkers(2);
        }
    }

    private void ensureWorkers(int minSpares) {
        if (active(state) <= pausedWorkers.count()) {
            pausedWorkers.wakeAll(); // all active threads are paused, and tasks may be waiting for them
        }
        while (true) {
            long now = state;
            int spares = spares(now);
            if (active(now) >= limit()) {
                work.onLimitReached();
                return;
            }
            if (spares >= wantedSpares(minSpares) || now < 0 || active(now) + spares >= limit()) {
                return;
            }
            if ((spares >= source.available() && spares >= claimer.reserved()) || holdingBack > 0) {
                return;
            }
            if (STATE.compareAndSet(this, now, now + ONE_SPARE) && !startThread() && !lacksWorkerToDrain()) {
                return;
            }
        }
    }

    /**
     * Returns whether a closed source still has tasks to hand out but no thread to claim them. If so, a thread must be started as soon as
     * memory allows.
     */
    private boolean lacksWorkerToDrain() {
        long now = state;
        return cancelled && now >= 0 && active(now) == 0 && spares(now) == 0 && (source.available() > 0 || claimer.reserved() > 0);
    }

    private int wantedSpares(int min) {
        return Math.clamp(Integer.highestOneBit(newWorkerStreak), min, MAX_SPARES);
    }

    private boolean startThread() {
        try {
            settings.threads().newThread(this).start();
            settings.host().mayYield(); // lets tests run the new thread first
            return true;
        } catch (Throwable t) {
            // Count this thread as active in place of the thread that failed to start. Otherwise the run could return a result before the
            // failure is recorded.
            if (activate()) {
                try {
                    work.onThreadFailed(t);
                } finally {
                    deactivate();
                    closeIfDone();
                }
            }
            return false;
        }
    }

    @Override
    public boolean hasTask() {
        return !isClosed() && !hasNoTaskNow();
    }

    /** Runs in each thread of the crew. */
    @Override
    public void run() {
        if (idleThreads != null && idleThreads.wakeOne()) {
            return; // the woken thread takes this thread's place as the spare
        }
        WorkerLoop loop = null;
        try {
            boolean isSpare = true;
            while (isSpare && arrive()) {
                try {
                    if (!isFinished()) {
                        Worker worker = acquireWorker();
                        try {
                            loop = loop == null ? new WorkerLoop(this, worker) : loop.resumeAs(worker);
                            if (settings.computing()) {
                                loop.compute();
                            } else {
                                loop.attach().run(loop);
                            }
                        } finally {
                            release(worker);
                        }
                    }
                } catch (Throwable t) {
                    work.onThreadFailed(t); // only memory exhaustion causes this; fail the run rather than lose a task
                } finally {
                    boolean isReader = loop != null && loop.isReader();
                    isSpare = (loop != null && loop.isSpent()) ? leaveForGood(isReader) : leaveUntilWoken(isReader);
                }
            }
        } finally {
            if (loop != null) {
                loop.dismissPlatformThread();
            }
        }
    }

    /** Turns the calling spare into an active thread; returns false if the crew has closed. */
    private boolean arrive() {
        while (pausedWorkers.count() > 0 && !isClosed()) {
            settings.host().giveWay(20_000); // let the threads that yielded their carriers resume first
        }
        if (settings.computing() && active(state) > 0) {
            awaitShortRun(); // otherwise a platform thread would be started even for a short run
        }
        return activate();
    }

    /** Gives a short run time to finish, by spinning for a few microseconds and then pausing briefly. */
    private void awaitShortRun() {
        long deadline = Spinner.deadline(Spinner.PARK_NANOS);
        while (!isClosed() && Spinner.pause(deadline, 0)) {}
        if (!isClosed()) {
            settings.host().giveWay(1);
        }
    }

    /** Called when a thread has claimed its first task. */
    void onFirstTaskClaimed() {
        newWorkerStreak++;
        if (settings.computing() && settings.batches()) {
            // Assume long tasks, so that the window shrinks. A thread that runs only one task never measures task durations.
            onTasksTimed(TimeSlice.NANOS);
        }
        settings.host().mayYield(); // lets tests switch threads between claiming the task and starting it
    }

    /** Called when a thread has claimed another task. */
    void onNextTaskClaimed() {
        if (newWorkerStreak != 0) {
            newWorkerStreak = 0; // written only on change, because all threads read the neighboring fields
        }
        settings.host().mayYield(); // lets tests switch threads between claiming the task and starting it
    }

    /** Called when a thread has measured the duration of its most recent tasks. */
    void onTasksTimed(long nanosPerTask) {
        if (room != null) {
            room.recordTaskNanos(nanosPerTask);
            if (settings.batches()) {
                room.resize();
            }
        }
    }

    /** Returns whether all tasks have started: none can be claimed from the source or from another worker. */
    boolean isFinished() {
        return claimer.reserved() == 0 && source.exhausted();
    }

    /**
     * Returns whether a claim would fail now. If so, the calling thread must not pause, because other threads may be waiting for it to
     * leave the crew.
     */
    boolean hasNoTaskNow() {
        return cancelled || (claimer.reserved() == 0 && source.available() == 0);
    }

    /**
     * Runs {@code wait} between two tasks of the calling thread, and starts no new threads in the meantime. The wait must not depend on any
     * task. The run still makes progress, because this thread claims the next task after the wait.
     */
    public void holdBackThreads(Runnable wait) {
        HOLDING_BACK.getAndAdd(this, 1);
        try {
            wait.run();
        } finally {
            if ((int) HOLDING_BACK.getAndAdd(this, -1) == 1) {
                ensureWorkers();
            }
        }
    }

    @Override
    public void lendSlot() {
        lendSlots(1);
        ensureWorkers();
    }

    @Override
    public void takeBackSlot() {
        lendSlots(-1);
    }

    @Override
    public boolean isAtLimit() {
        return freeSlots() <= 0;
    }

    /** Adjusts the number of threads allowed beyond the concurrency limit. */
    void lendSlots(int more) {
        LENT.getAndAdd(this, more);
    }

    /** Returns how many more threads the limit allows; negative if a lent slot was taken back. */
    int freeSlots() {
        return limit() - active(state);
    }

    int activeThreads() {
        return active(state);
    }

    @Override
    public int limit() {
        return settings.limit() + lentSlots;
    }

    /** Assigns up to {@code wanted} tasks to the worker. Returns false if the worker cannot claim a task now. */
    boolean claim(Worker worker, int wanted) {
        // Reserved and deferred tasks already have their place in the window.
        if (room != null && claimer.reserved() == 0 && !(source instanceof KeyedSource && source.available() > 0)) {
            room.awaitRoom(source); // Wait before reserving tasks or locking the iterator. Waiting later would block other threads too.
        }
        if (freeSlots() < 0) {
            return false;
        }
        worker.begin();
        Claim claim = claimer.claim(worker, wanted);
        if (claim == Claim.TASK) {
            return true;
        }
        worker.end();
        if (claim == Claim.NOT_NOW) {
            newWorkerStreak = 0;
        }
        return false;
    }

    private boolean activate() {
        long now;
        do {
            now = state;
        } while (now >= 0 && !STATE.compareAndSet(this, now, now + ONE_ACTIVE - ONE_SPARE));
        return now >= 0;
    }

    private Worker acquireWorker() {
        Worker known = roster.reuse();
        if (known != null) {
            return known;
        }
        Worker worker = work.newWorker();
        worker.claimer = claimer;
        return roster.add(worker);
    }

    private void release(Worker worker) {
        worker.detach();
        if (!isFinished()) {
            roster.release(worker);
        }
    }

    boolean keepsThreads() {
        return idleThreads != null && !isFinished();
    }

    /** Leaves the crew and returns false. A reader stays alive until the crew closes. */
    private boolean leaveForGood(boolean isReader) {
        DelegateThread retired = null;
        try {
            retired = (isReader && !isFinished()) ? Objects.requireNonNull(readers).retire() : null;
        } catch (Throwable noMemory) {
            work.onThreadFailed(noMemory);
        } finally {
            leave();
        }
        if (retired != null) {
            retired.serve();
        }
        return false;
    }

    /** Leaves the crew, and parks until this thread is a spare again or the crew closes. Returns false if the thread must exit instead. */
    private boolean leaveUntilWoken(boolean isReader) {
        int maxIdle = isReader ? Integer.MAX_VALUE : IdleThreads.MAX_IDLE - (readers == null ? 0 : readers.count());
        IdleThreads.IdleEntry entry = keepsThreads() ? Objects.requireNonNull(idleThreads).add(maxIdle) : null;
        leave();
        if (entry == null) {
            return false;
        }
        entry.await();
        return true;
    }

    private void leave() {
        long now = state;
        if (active(now) == 1 && isFinished() && STATE.compareAndSet(this, now, now - ONE_ACTIVE | CLOSED)) {
            work.onIdle();
            afterClose(); // this was the last thread, so a single CAS both removed it and closed the crew
            return;
        }
        deactivate();
        ensureWorkers();
        closeIfDone();
    }

    /**
     * Removes the calling thread from the active count. Uses the CAS that {@link #activate} has already linked. Linking {@code getAndAdd}
     * here could run out of memory, and the crew would then never close.
     */
    private void deactivate() {
        long now;
        do {
            now = state;
        } while (!STATE.compareAndSet(this, now, now - ONE_ACTIVE));
        if (active(now) == 1) {
            work.onIdle();
        }
    }

    /**
     * Closes the crew if all tasks have started and no thread is active. This is needed when the source becomes exhausted outside a claim,
     * because no thread may be left to notice. Does not block.
     */
    public void closeIfDone() {
        while (true) {
            long now = state;
            if (now < 0 || active(now) != 0 || !isFinished()) {
                return;
            }
            if (STATE.compareAndSet(this, now, now | CLOSED)) {
                afterClose();
                return;
            }
        }
    }

    /** Called by the thread that closed the crew. */
    private void afterClose() {
        stopTimers();
        work.onClosed();
        roster.joiners.wake();
        if (idleThreads != null) {
            idleThreads.wakeAll();
        }
        if (readers != null) {
            readers.dismiss();
        }
    }

    private void stopTimers() {
        if (enforcing) {
            enforcer.stop();
        }
        claimer.stop();
    }

    private static int active(long state) {
        return (int) state;
    }

    private static int spares(long state) {
        return (int) (state >>> 32) & Integer.MAX_VALUE;
    }
}
