package dev.braid.internal.crew;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.TimeSlice;
import dev.braid.internal.run.TaskWorker;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.ThreadFactory;

/** Test helpers that create crews and their settings, and give access to a crew's private state. */
public final class Crews {

    /** The number of tasks between clock readings, chosen so large that a worker never reads the clock. */
    private static final int ENDLESS_STRIDE = Integer.MAX_VALUE / 2;

    private static final VarHandle STEPS_LEFT = field(TimeSlice.class, "stepsUntilReading", int.class);
    private static final VarHandle BATCH_SIZE = field(TimeSlice.class, "batchSize", int.class);
    private static final VarHandle SLICE = field(WorkerLoop.class, "slice", TimeSlice.class);
    private static final VarHandle LOOP = field(TaskWorker.class, "loop", WorkerLoop.class);

    private Crews() {}

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    /** Pins the batch size of the calling thread's {@code worker}, and stops its periodic clock readings. */
    public static void pinBatchSize(TaskWorker worker, int batchSize) {
        pinBatchSize((WorkerLoop) LOOP.get(worker), batchSize);
    }

    /**
     * Pins the batch size of the calling thread's {@code loop}, and stops its periodic clock readings. The batch size and the reading
     * interval normally adapt to real time, which would make runs impossible to reproduce.
     */
    static void pinBatchSize(WorkerLoop loop, int batchSize) {
        TimeSlice slice = (TimeSlice) SLICE.get(loop);
        if (slice == null) {
            slice = new TimeSlice();
            SLICE.set(loop, slice);
        }
        if ((int) STEPS_LEFT.get(slice) < ENDLESS_STRIDE / 2) {
            STEPS_LEFT.set(slice, ENDLESS_STRIDE);
            BATCH_SIZE.set(slice, batchSize);
        }
    }

    /** Makes {@code loop} yield its carrier after the current task. The current task must not be the loop's first task. */
    static void yieldAfterTask(WorkerLoop loop) {
        var slice = new TimeSlice();
        slice.recordReading(System.nanoTime() - 2 * TimeSlice.NANOS);
        SLICE.set(loop, slice);
    }

    /** Creates a crew that uses {@code work} as both its source and its work. */
    static Crew of(NoWork work, CrewSettings settings) {
        return new Crew(work, work, settings, new Roster());
    }

    /** Creates an idle crew on {@code host}. */
    public static Crew idle(Host host) {
        return of(new NoWork(), settings(host, Thread::new, 1));
    }

    /** Returns settings for up to {@code limit} threads on the real host. */
    static CrewSettings settings(ThreadFactory threads, int limit) {
        return settings(SystemHost.INSTANCE, threads, limit);
    }

    /** Returns settings for up to {@code limit} threads on {@code host}. */
    static CrewSettings settings(Host host, ThreadFactory threads, int limit) {
        return new CrewSettings(host, threads, limit, false, false, true, true, 1_000_000_000);
    }
}
