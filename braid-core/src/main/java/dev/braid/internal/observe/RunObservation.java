package dev.braid.internal.observe;

import dev.braid.Observer;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.PipelineProgress;
import dev.braid.Observer.Run;
import dev.braid.Observer.StageWaits;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.internal.flight.Flight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the events of one run to its observers. */
public final class RunObservation extends ObserverCaller {

    private static final AtomicLong IDS = new AtomicLong();
    private static final OfRun NO_OBSERVER = new OfRun() {};

    private final Run run;
    private final boolean observesTasks;

    /** Whether observers see this run as a separate run. False for a hedge's nested run, whose tasks are reported as attempts. */
    private final boolean isReportedAsRun;

    /** Each observer's listener for this run; null until the run starts. */
    private OfRun @Nullable [] listeners;

    /** Supplies the running tasks; written before the run's first task starts. */
    private Supplier<List<TaskObservation>> runningTasks = List::of;

    /** Tells a listener that the run is a pipeline or a pipeline stage; null for other runs. Written before the run starts. */
    private @Nullable Consumer<OfRun> introduction;

    /** The observers' captured state, which is installed on the thread while the run's start is reported. */
    private final ObserverSnapshot snapshot;

    private RunObservation(
            GuardedObserver[] observers, Run run, ObserverSnapshot snapshot, boolean observesTasks, OfRun @Nullable [] listeners) {
        super(observers, run.name());
        this.run = run;
        this.snapshot = snapshot;
        this.observesTasks = observesTasks;
        this.isReportedAsRun = listeners == null;
        this.listeners = listeners;
    }

    /**
     * Returns the observation of a run that is about to start; null if neither an observer nor the Flight Recorder needs the run's events.
     *
     * @param snapshot the state that observers have captured, possibly on another thread; the state is installed while the run's start is
     *     reported
     */
    public static @Nullable RunObservation of(
            List<GuardedObserver> observers, String name, OptionalInt limit, OptionalLong tasks, ObserverSnapshot snapshot) {
        boolean recorded = Flight.recordsRuns();
        if (observers.isEmpty() && !recorded) {
            return null;
        }
        List<GuardedObserver> all = new ArrayList<>(observers);
        if (recorded) {
            all.add(GuardedObserver.recorder(new FlightObserver()));
        }
        // An observer may keep the description after the run has finished, so it must not refer to this observation or its tasks.
        Run run = new Run(nextId(), name, limit, tasks, failure -> errorType(observers, name, failure));
        return new RunObservation(all.toArray(GuardedObserver[]::new), run, snapshot, !observers.isEmpty(), null);
    }

    private static Optional<String> errorType(List<GuardedObserver> observers, String name, Throwable failure) {
        for (GuardedObserver observer : observers) {
            Optional<String> type = observer.errorType(name, failure);
            if (type.isPresent()) {
                return type;
            }
        }
        return Optional.empty();
    }

    /** Returns a unique run ID. */
    public static long nextId() {
        return IDS.incrementAndGet();
    }

    /** Returns the observation of a nested run whose tasks are the attempts of {@code task}. */
    static RunObservation ofAttempts(TaskObservation task, OfRun[] listeners) {
        return new RunObservation(task.observers(), task.task().run(), ObserverSnapshot.NONE, true, listeners);
    }

    public Run run() {
        return run;
    }

    public boolean observesTasks() {
        return observesTasks;
    }

    /** Returns a recorder for the run's Flight Recorder task events; null if tasks are not being recorded. */
    public @Nullable TaskRecorder taskRecorder() {
        return isReportedAsRun && Flight.recordsTasks() ? new TaskRecorder(run) : null;
    }

    /** Returns the run ID that observers see, or a new ID if observers do not see this run as a separate run. */
    public long id() {
        return isReportedAsRun ? run.id() : nextId();
    }

    /** Marks the run as a pipeline stage. Must be called before the run starts. */
    public void setStageWaits(StageWaits waits) {
        introduction = listener -> listener.stageStarted(waits);
    }

    /** Marks the run as a whole pipeline. Must be called before the run starts. */
    public void setPipelineProgress(PipelineProgress progress) {
        introduction = listener -> listener.pipelineStarted(progress);
    }

    /** Reports the start of the run. The watchdog calls {@code tasks} to find the tasks that are currently running. */
    public void begin(Supplier<List<TaskObservation>> tasks) {
        runningTasks = tasks;
        ObserverWatchdog.INSTANCE.add(this);
        if (listeners == null) {
            listeners = observe();
        }
        if (introduction != null) {
            callEach(listeners, introduction);
        }
    }

    private OfRun[] observe() {
        OfRun[] all = new OfRun[observers().length];
        for (int i = 0; i < all.length; i++) {
            int index = i;
            Observer observer = observers()[i].observer();
            OfRun listener = query(i, "observe", NO_OBSERVER, () -> snapshot.callObserver(index, () -> observer.observe(run)));
            all[i] = listener;
            if (listener instanceof FlatObserverAdapter flat) {
                callIfEnabled(i, flat::begin);
            }
        }
        return all;
    }

    /** Reports that the call returns a partial result. */
    public void partial() {
        if (listeners != null) {
            callEach(listeners, OfRun::partial);
        }
    }

    public void end(Summary summary) {
        try {
            if (listeners != null) { // null if the run failed to start
                callEach(listeners, listener -> listener.ended(summary));
            }
        } finally {
            ObserverWatchdog.INSTANCE.remove(this);
        }
    }

    public void taskForked() {
        reportConcurrently(List.of(), OfRun::taskForked);
    }

    /**
     * Reports an event. Several threads may call this method concurrently. Each call uses its own {@link ObserverCaller}, so the threads do
     * not wait for each other.
     *
     * @param except the observers to skip; they are matched by the wrapped {@link Observer}, so they may come from another policy
     */
    public void reportConcurrently(List<GuardedObserver> except, Consumer<OfRun> event) {
        ObserverCaller caller = new ObserverCaller(observers(), run.name());
        caller.runWatched(() -> {
            for (int i = 0; i < observers().length; i++) {
                Observer observer = observers()[i].observer();
                OfRun listener = listeners()[i];
                if (except.isEmpty() || except.stream().noneMatch(other -> other.observer() == observer)) {
                    caller.callIfEnabled(i, () -> event.accept(listener));
                }
            }
        });
    }

    /** Returns the observation of a task that is about to start. */
    public TaskObservation observeTask(long index, long waitedNanos) {
        return new TaskObservation(observers(), new Task(run, index, Duration.ofNanos(waitedNanos)));
    }

    /**
     * Reports the start of a task.
     *
     * @param element the task's input element
     * @param text supplies a human-readable description of the element
     */
    public void begin(TaskObservation task, Object element, Supplier<String> text) {
        task.begin(listeners(), element, text);
    }

    private OfRun[] listeners() {
        return Objects.requireNonNull(listeners);
    }

    @Override
    void check(Executor reporter) {
        super.check(reporter);
        runningTasks.get().forEach(task -> task.check(reporter));
    }
}
