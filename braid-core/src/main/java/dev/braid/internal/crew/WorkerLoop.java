package dev.braid.internal.crew;

import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.DelegateThread;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.PlatformDelegate;
import dev.braid.internal.host.TimeSlice;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The main loop of a crew thread, which claims tasks and runs them until none is left. A thread keeps its loop while it is idle, and may
 * resume with another worker. Used by one thread at a time.
 *
 * <p><b>Pace.</b> The thread's {@link TimeSlice} decides how many tasks the thread claims at once, and when the thread yields its carrier.
 *
 * <p><b>Names.</b> While tasks may be long, the thread is named after its current task. Renaming the thread for each short task would cost
 * several times as much as the task. During short tasks, the thread is therefore named after the run, and never after another task.
 *
 * <p><b>Migration.</b> A long CPU-bound task occupies its carrier and starves other virtual threads. After such a task the loop continues
 * on a platform thread, if one is available, while the virtual thread waits without a carrier.
 *
 * <p><b>Stack depth.</b> Each frame below a task occupies heap memory while the task is blocked, and slows down every exception that the
 * task throws. So {@link Crew#run}, {@link #run} and {@link Work#perform} call one another directly, and their helpers return before the
 * task starts.
 */
public final class WorkerLoop implements Runnable {

    /**
     * A thread checks whether any tasks are left before claiming again, but only until the thread has made this many claims. Further checks
     * would cost more than the single failed claim that they avoid.
     */
    private static final int MAX_CLAIMS_TO_CHECK_END = 10;

    /** The threshold for a long task. Such a task delays other virtual threads even if its thread yields between tasks. */
    private static final long LONG_TASK_NANOS = 1_000_000;

    private final Crew crew;
    private final Work work;
    private final String runName;

    private Worker worker;

    /** Null unless the tasks are CPU-bound. */
    private @Nullable PlatformDelegate platform;

    /** Null until the second claim, because most threads that block do so in their first task. */
    private @Nullable TimeSlice slice;

    /** The last reading of the host's clock. It serves as the start time of each task until the next reading. */
    private long now;

    private int claims;
    private boolean mayMigrate;
    private boolean migrationDue;

    /** Whether the crew thread must run no further task. */
    private boolean isSpent;

    /** Whether the crew thread is one of the {@link ReaderThreads}. */
    private boolean isReader;

    /** Whether the thread that runs this loop right now may read the input itself. */
    private boolean mayRead;

    WorkerLoop(Crew crew, Worker worker) {
        this.crew = crew;
        this.work = crew.work();
        this.worker = worker;
        this.runName = work.name();
    }

    /** Prepares this loop for a thread that was idle. */
    WorkerLoop resumeAs(Worker next) {
        worker = next;
        return this;
    }

    public Worker worker() {
        return worker;
    }

    /** Runs a loop of CPU-bound tasks on a thread of the host's choice, and returns when the loop has finished. */
    void compute() {
        platform = platform == null ? new PlatformDelegate(runName, crew::keepsThreads) : platform;
        crew.host().compute(platform, this::runOnCurrentThread);
    }

    private void runOnCurrentThread() {
        attach().run(this);
    }

    /** Attaches the calling thread to the worker, and returns the scoped values to bind while calling {@link #run}. */
    ScopedValue.Carrier attach() {
        worker.setLoop(this);
        slice = null;
        claims = 0;
        mayMigrate = crew.settings().computing() && Thread.currentThread().isVirtual();
        migrationDue = false;
        mayRead = crew.readers() == null;
        return attachThread();
    }

    private ScopedValue.Carrier attachThread() {
        Thread thread = Thread.currentThread();
        worker.attach(thread);
        ContextClassLoader.set(thread, crew.classLoader());
        return work.attach(this);
    }

    void dismissPlatformThread() {
        if (platform != null) {
            platform.dismiss();
        }
    }

    boolean isSpent() {
        return isSpent;
    }

    boolean isReader() {
        return isReader;
    }

    @Override
    public void run() {
        while (claim()) {
            crew.ensureWorkers();
            do {
                beforeTask();
                work.perform(worker);
                if (!afterTask()) {
                    return;
                }
            } while (worker.isBusy()); // a busy worker has already advanced to the next task of its batch
            worker.clearStartClock();
            if (mayMigrate && migrateIfDue()) {
                return;
            }
        }
    }

    /** Signals that the current task has done nothing but wait, so the thread does not need to yield afterward. */
    public void onWaited() {
        if (slice != null) {
            slice.restart();
        }
    }

    /** Makes the current task the last one that this thread runs. */
    public void stopAfterTask() {
        isSpent = true;
        worker.suspendBatch();
    }

    /** Returns whether a task on this thread was interrupted, which may have closed a socket in a thread-local. */
    public boolean wasInterrupted() {
        // In a cancelled crew, any further task starts with its interrupt pending, so a new thread would not help it.
        return isSpent || (worker.wasInterrupted() && crew.settings().interrupts() && !crew.isCancelled());
    }

    /** Continues the current task with {@code part} on a new thread, and waits for it. Exceptions are rethrown unchanged. */
    public <V extends @Nullable Object> V callOnNewThread(Supplier<V> part) {
        if (!crew.host().allowsIdleThreads()) {
            return part.get(); // such a host runs all tasks on one thread
        }
        var call = new DelegatedCall<V>(worker, crew.settings().interrupts(), this::attachThread, part);
        String name = Thread.currentThread().getName();
        Runnable named = () -> {
            Thread.currentThread().setName(name);
            call.run();
        };
        Runnable computing = () -> crew.host().compute(new PlatformDelegate(name, () -> false), named);
        var thread = new DelegateThread(crew.settings().threads());
        try {
            return call.await(thread, platform == null ? named : computing);
        } finally {
            thread.dismiss();
        }
    }

    @Nullable Object read(Supplier<?> input) {
        if (mayRead) {
            return input.get();
        }
        ReaderThreads readers = Objects.requireNonNull(crew.readers());
        isReader = isReader || readers.tryAdd();
        mayRead = isReader && (platform == null || platform.tryKeepCurrentThread());
        if (mayRead) {
            return input.get();
        }
        var call = new DelegatedCall<@Nullable Object>(worker, crew.settings().interrupts(), this::attachThread, () -> {
            work.closeSourceIfStopping();
            try {
                return input.get();
            } catch (Throwable thrown) {
                work.onSourceThrew(worker, thrown); // until the worker's own thread resumes, a later failure could overtake this one
                return null;
            }
        });
        return call.await(readers.delegate(), call);
    }

    /** Starts the next task of an unfinished batch, or claims a new batch. Returns false if there is no task for this thread. */
    private boolean claim() {
        boolean isSliceNew = false;
        if (!worker.beginNextOfBatch()) {
            if (slice == null && claims > 0) {
                slice = new TimeSlice(); // allocate before claiming, so that no task is lost if the heap is full
                isSliceNew = true;
            }
            if (!crew.claim(worker, crew.settings().batches() ? batchSize() : 1)) {
                return false;
            }
        }
        if (claims++ == 0) {
            crew.onFirstTaskClaimed();
        } else {
            crew.onNextTaskClaimed();
        }
        if (mayTasksBeLong()) {
            long elapsed = readClock(); // the thread may have waited for its task
            if (isSliceNew) {
                Objects.requireNonNull(slice).recordFirstStep(elapsed);
            }
        }
        return true;
    }

    private void beforeTask() {
        worker.setStartClock(now);
        if (mayTasksBeLong()) {
            nameAfterTask(Thread.currentThread());
        }
    }

    /** Returns false if the thread should leave without another claim. */
    private boolean afterTask() {
        boolean leaves = !worker.isBusy() && isDone();
        Thread thread = Thread.currentThread();
        boolean exits = isSpent && !isReader;
        if (!exits && thread.getName() != runName) { // the task itself may also have renamed the thread
            thread.setName(runName);
        }
        if (leaves) {
            return false;
        }
        if (slice != null && slice.countStep()) {
            yieldOrPauseIfDue(slice);
        }
        return true;
    }

    private void nameAfterTask(Thread thread) {
        try {
            thread.setName(work.taskName(worker.index()));
        } catch (OutOfMemoryError full) {
            // A claimed task must be performed, or other tasks could wait for it forever. The thread keeps its previous name.
        }
    }

    private boolean isDone() {
        isSpent = crew.settings().threadPerTask() || wasInterrupted();
        return isSpent || (claims <= MAX_CLAIMS_TO_CHECK_END && crew.isFinished());
    }

    /** Reads the clock, and then yields if the time slice is used up, or pauses if the other threads are faster without this thread. */
    private void yieldOrPauseIfDue(TimeSlice slice) {
        Host host = crew.host();
        long previous = now;
        long workNanos = host.workNanos();
        if (slice.recordReading(workNanos)) {
            worker.clearStartClock();
            crew.pausedWorkers().yieldCarrier(slice);
            now = host.nanoTime();
        } else if (!worker.isBusy() && !migrationDue && crew.pausedWorkers().backOff(workNanos)) {
            now = host.nanoTime();
        } else {
            now = host.nanoTimeAt(workNanos);
        }
        crew.onTasksTimed(slice.stepNanos());
        migrationDue = mayMigrate && now - previous > LONG_TASK_NANOS;
        if (migrationDue) {
            worker.suspendBatch();
        }
    }

    /** Runs the rest of the loop on a platform thread if the last task was long. Returns whether the loop migrated. */
    private boolean migrateIfDue() {
        boolean due = slice == null ? crew.host().nanoTime() - now > LONG_TASK_NANOS : migrationDue;
        if (!due) {
            return false;
        }
        mayMigrate = false; // if no platform thread is available now, this loop does not ask again
        return crew.host().computeElsewhere(Objects.requireNonNull(platform), this::runOnCurrentThread);
    }

    /** Returns the time since the last reading. */
    private long readClock() {
        long previous = now;
        now = crew.host().nanoTime();
        return now - previous;
    }

    private int batchSize() {
        return slice == null ? 1 : slice.batchSize();
    }

    private boolean mayTasksBeLong() {
        return batchSize() == 1;
    }
}
