package dev.braid.internal.run;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskForms;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Durations;
import dev.braid.internal.crew.CrewSettings;
import dev.braid.internal.fanin.Tolerance;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.host.Host;
import dev.braid.internal.observe.GuardedObserver;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.observe.RunObservation;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The data of a {@link FanOut}. */
public final class Policy implements FanOut {

    public static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int UNLIMITED_WINDOW = 256;

    /** For a run on other machines without a limit: tasks come back in groups, so many results wait for an earlier one. */
    private static final int REMOTE_WINDOW = 8_192;

    private static final Policy DEFAULT = new Policy(PolicyOptions.DEFAULTS);

    private final PolicyOptions options;

    private Policy(PolicyOptions options) {
        this.options = options;
    }

    public static Policy unlimited() {
        return DEFAULT;
    }

    public static Policy ofLimit(String method, int limit) {
        return DEFAULT.limitedTo(method, limit);
    }

    public static Policy of(TaskForms fanOut) {
        return (Policy) fanOut; // its only implementation
    }

    /** Returns this policy for the entries of a map, which are run as tasks. */
    public static Policy forEntries(TaskForms fanOut) {
        Policy policy = of(fanOut);
        KeyLimit perKey = policy.options.limitPerKey;
        TaskNames names = policy.options.taskNames;
        if (perKey == null && policy.options.unstartedHandler == UnstartedHandler.NONE && names == TaskNames.DEFAULT) {
            return policy;
        }
        return policy.with(draft -> {
            draft.taskNames = names.forEntries();
            draft.limitPerKey = perKey == null ? null : perKey.ofValues();
            draft.unstartedHandler = policy.options.unstartedHandler.ofValues();
        });
    }

    /** Returns this policy for a scope. Forks take memory whether they run or not, so any number of them may be set aside. */
    public Policy forScope() {
        KeyLimit perKey = options.limitPerKey;
        return with(draft -> {
            draft.unstartedHandler = draft.unstartedHandler.ofForks();
            if (perKey != null) {
                draft.limitPerKey = perKey.ofForks();
                draft.window = draft.window == 0 ? Integer.MAX_VALUE : draft.window;
            }
        });
    }

    /** Returns this policy for the parts of an answer, which say themselves whether they may be missing. */
    public Policy forParts() {
        return with(draft -> {
            draft.tolerance = null;
            draft.partialOnDeadline = true;
            draft.taskNames = TaskNames.DEFAULT; // the names of the parts
        });
    }

    /** Returns whether each task of an executor needs a run of its own: for its attempts, its deadline or observers. */
    public boolean hasRunForEachTask() {
        return options.attempts != AttemptSettings.NONE
                || options.timeout != null
                || options.deadline != null
                || !options.observers.isEmpty();
    }

    /** Returns the part of this policy that holds for all tasks of an executor together. {@link #forTaskOfExecutor()} is the rest. */
    public Policy forExecutor() {
        return forScope().with(draft -> {
            draft.timeout = null;
            draft.deadline = null;
            draft.attempts = AttemptSettings.NONE;
            draft.computing = draft.computing && !hasRunForEachTask(); // only one of two runs needs threads for that
            draft.observers = List.of();
            draft.tolerance = null;
            draft.partialOnDeadline = false;
            draft.unstartedHandler = UnstartedHandler.NONE; // shutdownNow() returns such tasks
        });
    }

    /** Returns the part of this policy that holds for each task of an executor by itself. The deadline is that of the task's context. */
    public Policy forTaskOfExecutor() {
        return with(draft -> {
            draft.removeRulesForManyTasks();
            draft.timeout = null;
            draft.deadline = null;
        });
    }

    /**
     * Returns this policy for a command, whose second attempt could end at once without doing anything: a {@link
     * java.util.concurrent.CompletableFuture} calls its function only once.
     */
    public Policy withoutHedge() {
        return with(draft -> draft.attempts = draft.attempts.withoutHedge());
    }

    /** Returns this policy for a whole pipeline, which runs as a single task: without limit, attempts and tolerance. */
    public Policy forPipeline() {
        return with(draft -> {
            draft.removeRulesForManyTasks();
            draft.name = draft.name.isEmpty() ? "pipeline" : draft.name;
            draft.attempts = AttemptSettings.NONE;
        });
    }

    /** Returns this policy for a stage of a pipeline, named after the stage if it has no name. */
    public Policy forStage(String stage, Predicate<Object> isTask, @Nullable KeyLimit perKey, DiscardHandler ofPipeline) {
        return with(draft -> {
            draft.name = draft.name.isEmpty() ? stage : draft.name;
            draft.discardHandler = ofPipeline;
            draft.unstartedHandler = draft.unstartedHandler.ofTasks(isTask);
            draft.partialOnDeadline = false;
            draft.limitPerKey = perKey;
        });
    }

    /** Returns this policy for tasks that are no elements of the user's, such as those that each combine several of them. */
    public Policy withoutRulesForElements() {
        return options.limitPerKey == null && options.unstartedHandler == UnstartedHandler.NONE ? this : with(draft -> {
            draft.limitPerKey = null;
            draft.unstartedHandler = UnstartedHandler.NONE;
        });
    }

    /** Returns this policy for calls whose results are all needed. */
    public Policy forAll() {
        return options.tolerance == null ? this : with(draft -> draft.tolerance = null);
    }

    /** Returns this policy for a single call, which any limit per key allows and whose caller has it. */
    public Policy forCall() {
        return forAll().withoutRulesForElements();
    }

    /**
     * Returns the part of this policy that holds at the caller of a run on other machines, whose own threads only wait. The members apply
     * the rest.
     */
    public Policy forRemoteRun() {
        return with(draft -> {
            draft.attempts = draft.attempts.withoutTimeout();
            draft.hasThreadPerTask = false;
            draft.computing = false;
            draft.propagation = PropagationSettings.NONE;
            draft.window = draft.window == 0 && draft.limit == UNLIMITED ? REMOTE_WINDOW : draft.window;
        });
    }

    /** Returns whether tasks find scoped values of their caller. */
    public boolean passesScopedValues() {
        return !options.propagation.scopedValues().isEmpty();
    }

    /** Returns the policy of a run inside of a task, with the parts that hold for the outer run left out. */
    public Policy forNestedRun(String part) {
        return with(draft -> {
            draft.removeRulesForManyTasks();
            draft.name = part;
            draft.timeout = null;
            draft.deadline = null;
            draft.margin = Duration.ZERO;
            draft.attempts = AttemptSettings.NONE;
            draft.observers = List.of();
        });
    }

    // With

    @Override
    public FanOut withLimit(int limit) {
        return limitedTo("FanOut.withLimit", limit);
    }

    private Policy limitedTo(String method, int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException(
                    method + "(" + limit + "): a limit must be at least 1; use FanOut.unlimited() for none");
        }
        return with(draft -> draft.limit = limit);
    }

    @Override
    public FanOut withName(String name) {
        if (Objects.requireNonNull(name, "name").isBlank()) {
            throw new IllegalArgumentException("FanOut.withName(\"" + name + "\"): a name must not be blank");
        }
        return with(draft -> draft.name = name);
    }

    @Override
    public FanOut withWindow(int window) {
        if (window < 1) {
            throw new IllegalArgumentException("FanOut.withWindow(" + window + "): a window must be at least 1");
        }
        return with(draft -> draft.window = window);
    }

    @Override
    public FanOut withTimeout(Duration timeout) {
        Durations.requirePositive(timeout, "timeout", "FanOut.withTimeout");
        return with(draft -> draft.timeout = timeout);
    }

    @Override
    public FanOut withMargin(Duration margin) {
        Durations.requirePositive(margin, "margin", "FanOut.withMargin");
        return with(draft -> draft.margin = margin);
    }

    @Override
    public FanOut withDeadline(Instant deadline) {
        Objects.requireNonNull(deadline, "deadline");
        return with(draft -> draft.deadline = deadline);
    }

    @Override
    public FanOut withTaskTimeout(Duration taskTimeout) {
        Durations.requirePositive(taskTimeout, "timeout", "FanOut.withTaskTimeout");
        return with(draft -> draft.attempts = draft.attempts.with(taskTimeout));
    }

    @Override
    public FanOut withRetry(Retry retry) {
        Objects.requireNonNull(retry, "retry");
        return with(draft -> draft.attempts = draft.attempts.with(retry));
    }

    @Override
    public FanOut withHedge(Duration delay) {
        Durations.requirePositive(delay, "delay", "FanOut.withHedge");
        return withHedge(Hedge.after(delay));
    }

    @Override
    public FanOut withHedge(Hedge hedge) {
        Objects.requireNonNull(hedge, "hedge");
        return with(draft -> draft.attempts = draft.attempts.with(hedge));
    }

    @Override
    public FanOut withPermits(Permits permits) {
        Objects.requireNonNull(permits, "permits");
        return with(draft -> draft.attempts = draft.attempts.with(permits));
    }

    @Override
    public FanOut withRate(Rate rate) {
        Objects.requireNonNull(rate, "rate");
        return with(draft -> draft.attempts = draft.attempts.with(rate));
    }

    @Override
    public FanOut withGrace(Duration grace) {
        Durations.requirePositive(grace, "grace", "FanOut.withGrace");
        return with(draft -> draft.grace = grace);
    }

    @Override
    public FanOut withCleanUpTime(Duration time) {
        Durations.requirePositive(time, "time", "FanOut.withCleanUpTime");
        return with(draft -> draft.cleanUpTime = time);
    }

    @Override
    public FanOut threadPerTask() {
        return with(draft -> draft.hasThreadPerTask = true);
    }

    @Override
    public FanOut forComputing() {
        return with(draft -> draft.computing = true);
    }

    @Override
    public FanOut withoutInterrupts() {
        return with(draft -> draft.interrupts = false);
    }

    @Override
    public FanOut interruptingBlock() {
        return with(draft -> draft.interruptsBlock = true);
    }

    @Override
    public FanOut withScopedValues(ScopedValue<?>... scopedValues) {
        PropagationSettings more = options.propagation.with(Objects.requireNonNull(scopedValues, "scopedValues"));
        return with(draft -> draft.propagation = more);
    }

    @Override
    public FanOut withPropagator(Propagator propagator) {
        PropagationSettings more = options.propagation.with(propagator);
        return with(draft -> draft.propagation = more);
    }

    @Override
    public FanOut withObserver(Observer observer) {
        List<GuardedObserver> all = new ArrayList<>(options.observers);
        all.add(new GuardedObserver(Objects.requireNonNull(observer, "observer")));
        return with(draft -> draft.observers = List.copyOf(all));
    }

    @Override
    public <R> FanOut handlingDiscarded(Class<R> type, TaskConsumer<? super R, ?> action) {
        DiscardHandler more = options.discardHandler.with(type, action);
        return with(draft -> draft.discardHandler = more);
    }

    @Override
    public <T> FanOut handlingUnstarted(Class<T> type, TaskConsumer<? super T, ?> action) {
        DiscardHandler more = options.unstartedHandler.actions().with(type, action);
        return with(draft -> draft.unstartedHandler = new UnstartedHandler(more, draft.unstartedHandler.elementOf()));
    }

    @Override
    public FanOut tolerating(int failures) {
        if (failures < 0) {
            throw new IllegalArgumentException("FanOut.tolerating(" + failures
                    + "): a number of failures must be at least 0; use toleratingAll() for any number");
        }
        return with(draft -> draft.tolerance = new Tolerance.Count(failures));
    }

    @Override
    public FanOut toleratingFraction(double fraction) {
        if (!(fraction >= 0 && fraction <= 1)) { // also refuses NaN
            throw new IllegalArgumentException(
                    "FanOut.toleratingFraction(" + fraction + "): a fraction must be from 0 to 1; use tolerating(…) for a number");
        }
        return with(draft -> draft.tolerance = new Tolerance.Fraction(BigDecimal.valueOf(fraction)));
    }

    @Override
    public FanOut toleratingAll() {
        return with(draft -> draft.tolerance = Tolerance.all());
    }

    @Override
    public FanOut withPartialOnDeadline() {
        return with(draft -> draft.partialOnDeadline = true);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> FanOut withLimitPer(Function<? super T, ? extends @Nullable Object> key, int limit) {
        Objects.requireNonNull(key, "key");
        if (limit < 1) {
            throw new IllegalArgumentException("FanOut.withLimitPer(…, " + limit
                    + "): a limit must be at least 1; let the key function return null for tasks without one");
        }
        var anyKey = (Function<Object, ? extends @Nullable Object>) key; // a task of another type is refused when it is claimed
        return with(draft -> draft.limitPerKey = new KeyLimit(anyKey, limit));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> FanOut withTaskNames(Function<? super T, ? extends @Nullable Object> name) {
        var anyName = (Function<Object, ? extends @Nullable Object>) Objects.requireNonNull(name, "name");
        return with(draft -> draft.taskNames = new TaskNames(anyName, false));
    }

    @Override
    public FanOut withBaseContext(Supplier<? extends Context> context) {
        Objects.requireNonNull(context, "context");
        return with(draft -> draft.baseContext = context);
    }

    private Policy with(Consumer<PolicyOptions> change) {
        PolicyOptions draft = options.clone();
        change.accept(draft);
        return new Policy(draft);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Policy policy && options.values().equals(policy.options.values());
    }

    @Override
    public int hashCode() {
        return options.values().hashCode();
    }

    // Options that other classes read

    public int window() {
        return options.window;
    }

    public @Nullable Duration timeout() {
        return options.timeout;
    }

    public AttemptSettings attempts() {
        return options.attempts;
    }

    public Duration grace() {
        return options.grace;
    }

    public Duration cleanUpTime() {
        return options.cleanUpTime;
    }

    public boolean hasThreadPerTask() {
        return options.hasThreadPerTask;
    }

    public boolean computing() {
        return options.computing;
    }

    public boolean interrupts() {
        return options.interrupts;
    }

    public boolean interruptsBlock() {
        return options.interruptsBlock;
    }

    public PropagationSettings propagation() {
        return options.propagation;
    }

    public List<GuardedObserver> observers() {
        return options.observers;
    }

    public DiscardHandler discardHandler() {
        return options.discardHandler;
    }

    public UnstartedHandler unstartedHandler() {
        return options.unstartedHandler;
    }

    public @Nullable Tolerance tolerance() {
        return options.tolerance;
    }

    public boolean partialOnDeadline() {
        return options.partialOnDeadline;
    }

    public @Nullable KeyLimit limitPerKey() {
        return options.limitPerKey;
    }

    TaskNames taskNames() {
        return options.taskNames;
    }

    // For runs

    /** Returns the name, or the default that messages use. */
    public String label() {
        return options.name.isEmpty() ? Host.DEFAULT_NAME : options.name;
    }

    /** Returns name and limit in a few words. */
    public String describe() {
        return options.describe();
    }

    @Override
    public String toString() {
        return "FanOut[" + options + "]";
    }

    OptionalInt limitIfAny() {
        return options.limit == UNLIMITED ? OptionalInt.empty() : OptionalInt.of(options.limit);
    }

    long windowSize() {
        if (options.window != 0) {
            return options.window;
        }
        return options.limit == UNLIMITED ? UNLIMITED_WINDOW : 2L * options.limit;
    }

    /** Creates the window for the results of one run. */
    public Window newWindow() {
        boolean limited = options.limit != UNLIMITED;
        return options.computing && options.window == 0
                ? Window.elastic(windowSize(), limited)
                : new Window(windowSize(), limited);
    }

    public boolean hasObservers() {
        return !options.observers.isEmpty();
    }

    /** Creates the observation of a run that begins now; null if there are no observers. */
    public @Nullable RunObservation observation(OptionalLong tasks, ObserverSnapshot observerSnapshot) {
        return RunObservation.of(options.observers, label(), limitIfAny(), tasks, observerSnapshot);
    }

    /** Captures the state of this policy's observers on the calling thread. */
    public ObserverSnapshot captureObservers() {
        return ObserverSnapshot.capture(options.observers, label());
    }

    /** Returns the context in which the calling code starts a run. */
    public ContextNode callerContext() {
        return CurrentContext.isAbsent() ? baseContextNode() : CurrentContext.node();
    }

    /** Returns the context for runs that belong to no other; without a setting one that nothing cancels. */
    public ContextNode baseContextNode() {
        Supplier<? extends Context> context = options.baseContext;
        return context == null
                ? CurrentContext.root()
                : CurrentContext.rootOr((ContextNode) Objects.requireNonNull(context.get(), "FanOut.withBaseContext: the context is null"));
    }

    /** Returns the deadline of a run that begins now in {@code parent}. */
    public long deadlineNanos(ContextNode parent) {
        return deadlineNanos(parent, surroundingDeadline(parent));
    }

    /** As {@link #deadlineNanos(ContextNode)}, where {@code surrounding} is the {@link #surroundingDeadline}. */
    long deadlineNanos(ContextNode parent, long surrounding) {
        long soonest = surrounding;
        if (options.timeout != null) {
            soonest = ContextNode.sooner(soonest, parent.host().nanoTime() + Durations.nanos(options.timeout));
        }
        if (options.deadline != null) {
            soonest = ContextNode.sooner(soonest, parent.nanosAt(options.deadline));
        }
        return soonest;
    }

    /** Returns the deadline around a run that begins now, less the margin or half of the time that remains. */
    long surroundingDeadline(ContextNode parent) {
        long around = parent.deadlineNanos();
        if (around == ContextNode.NO_DEADLINE || options.margin.isZero()) {
            return around;
        }
        return around - Math.min(Durations.nanos(options.margin), Math.max(0, (around - parent.host().nanoTime()) / 2));
    }

    CrewSettings settings(Host host, boolean batches) {
        return new CrewSettings(
                host,
                host.threads(options.name),
                options.limit,
                options.hasThreadPerTask,
                options.computing,
                batches,
                options.interrupts,
                Durations.nanos(options.cleanUpTime),
                Durations.nanos(options.grace));
    }
}
