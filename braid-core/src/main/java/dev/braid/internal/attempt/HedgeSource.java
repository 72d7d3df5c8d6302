package dev.braid.internal.attempt;

import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.Source;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import dev.braid.internal.run.AttemptSource;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The source of a hedged task's two attempts: the first can be claimed at once, the second after {@link #releaseSecond()}. */
public final class HedgeSource implements Source, AttemptSource, PausableTimer {

    // The states are FIRST_READY → FIRST_ALONE → SECOND_READY → CLOSED. Any state can also move directly to CLOSED.
    private static final int FIRST_READY = 0;
    private static final int FIRST_ALONE = 1;
    private static final int SECOND_READY = 2;
    private static final int CLOSED = 3;

    private final Object task;
    private final long taskIndex;
    private final @Nullable TaskWorker hedged;

    /**
     * The current state. Claiming threads, the timer and a failed first attempt update it with a CAS. {@link #close()} sets it
     * unconditionally.
     */
    private final AtomicInteger state = new AtomicInteger(FIRST_READY);

    /** Schedules {@link #releaseSecond()}, given how much of the delay has passed. This factory is set before the run starts. */
    private LongFunction<Timer> timerFactory = _ -> () -> {};

    // The first attempt's thread writes these fields from when the function starts. They are read after the run.
    private @Nullable Timer timer;
    private long startedAt;
    private long pausedAt;

    /** The first attempt's worker. The worker's thread writes this field, and reports read it. */
    private volatile @Nullable Worker first;

    HedgeSource(Object task, long taskIndex, @Nullable TaskWorker hedged) {
        this.task = task;
        this.taskIndex = taskIndex;
        this.hedged = hedged;
    }

    /** Returns the index of the hedged task in its run. */
    public long taskIndex() {
        return taskIndex;
    }

    @Override
    public @Nullable TaskWorker hedgedTask() {
        return hedged;
    }

    void setTimerFactory(LongFunction<Timer> schedule) {
        timerFactory = schedule;
    }

    /** Called when the function of the first attempt starts. */
    void startTimer(Host host) {
        startedAt = host.nanoTime();
        timer = timerFactory.apply(0);
    }

    /** Only the first attempt's own thread pauses the delay. A hedge would wait just as long, and then repeat the call for nothing. */
    @Override
    public void pause() {
        if (CurrentTask.requireWorker() == first) {
            cancelTimer();
            pausedAt = CurrentTask.requireWorker().run().context().host().nanoTime();
        }
    }

    @Override
    public void resume() {
        if (CurrentTask.requireWorker() == first) {
            long passed = pausedAt - startedAt;
            startedAt = CurrentTask.requireWorker().run().context().host().nanoTime() - passed;
            timer = timerFactory.apply(passed);
        }
    }

    /** Returns when the first attempt's function started, plus the length of its pauses. */
    long startedAt() {
        return startedAt;
    }

    /** Returns what the first attempt is waiting for, as {@link TaskWorker#waitingFor()} does. */
    @Nullable String waitOfFirst() {
        return first instanceof TaskWorker worker ? worker.waitingFor() : null;
    }

    /** Cancels the timer, if one was started. */
    void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Allows the second attempt to be claimed; returns false if it is too late. */
    boolean releaseSecond() {
        return state.compareAndSet(FIRST_ALONE, SECOND_READY);
    }

    /** Prevents the second attempt from starting. Returns false if that attempt has already been released or the source is closed. */
    boolean cancelSecond() {
        return state.compareAndSet(FIRST_ALONE, CLOSED);
    }

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        if (state.compareAndSet(FIRST_READY, FIRST_ALONE)) {
            worker.assign(0, task);
            first = worker;
            return Claim.TASK;
        }
        if (state.compareAndSet(SECOND_READY, CLOSED)) {
            worker.assign(1, task);
            return Claim.TASK;
        }
        return exhausted() ? Claim.NONE : Claim.NOT_NOW;
    }

    @Override
    public long available() {
        int now = state.get();
        return now == FIRST_READY || now == SECOND_READY ? 1 : 0;
    }

    @Override
    public boolean exhausted() {
        return state.get() == CLOSED;
    }

    @Override
    public void close() {
        state.set(CLOSED);
    }

    @Override
    public long claimed() {
        return state.get() == FIRST_READY ? 0 : 1;
    }

    @Override
    public OptionalLong size() {
        return OptionalLong.empty();
    }
}
