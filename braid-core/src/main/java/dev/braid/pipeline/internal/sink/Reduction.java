package dev.braid.pipeline.internal.sink;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Combiner.Of2;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.internal.run.Wrapper;
import dev.braid.internal.stream.StageDelivery;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageFailures;
import dev.braid.pipeline.internal.stage.ParallelPull;
import dev.braid.pipeline.internal.stage.StageFunction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Combines the elements of one run with an associative function, in the tasks of a parallel stage. Each task combines adjacent values,
 * which are either elements or results of other tasks. The policy therefore applies to every call to the function, and the concurrency
 * limit determines how many calls run at once.
 *
 * <p>A span is a range of adjacent elements, and spans are kept in element order. A span either is being combined by a task, or holds
 * results that are waiting for neighboring results. Adjacent waiting spans are joined immediately. A span with enough results becomes the
 * next task; the threshold depends on how long tasks take ({@link TaskSize}).
 */
public final class Reduction {

    private final Of2<Object, Object, Object, Exception> function;
    private final TaskSize elementTaskSize = new TaskSize();
    private final TaskSize resultTaskSize = new TaskSize();

    /** The gate at which a thread waits for results while fetching the next task. */
    private final Gate gate = new Gate();

    @GuardedBy("this")
    private final Span head = new Span();

    @GuardedBy("this")
    private final Span tail = new Span();

    @GuardedBy("this")
    private int runningTasks;

    /**
     * Whether the input is exhausted. Written under the lock by the threads that fetch tasks. Only one thread fetches at a time, so these
     * threads can read this field without the lock.
     */
    private boolean inputEnded;

    /**
     * The spans that had enough results to form a task when they were queued. A span may since have become a task or been joined with
     * another span.
     */
    @GuardedBy("this")
    private final Deque<Span> ready = new ArrayDeque<>();

    /** Neighboring elements that a task combines or has combined. Used only while the reduction's lock is held. */
    private static final class Span {

        private Span before = this;
        private Span after = this;

        /** The results that are waiting to be combined. Null while a task is combining this span, and after the span has been removed. */
        private @Nullable List<Object> waiting;
    }

    /** A task that combines adjacent values. It is not a record, so that nothing calls {@code equals} on its elements. */
    private static final class ReduceTask implements Wrapper {

        private final Span span;
        private final List<Object> values;
        private final TaskSize size;

        private ReduceTask(Span span, List<Object> values, TaskSize size) {
            this.span = span;
            this.values = values;
            this.size = size;
        }

        /** Returns the values, which observers see as the task's input. */
        @Override
        public Object wrapped() {
            return values.stream().map(Ownership::valueOf).toList();
        }

        @Override
        public String toString() {
            return wrapped().toString();
        }
    }

    /**
     * The number of adjacent values that a task combines. The number starts at two. It is doubled while tasks are short relative to the
     * per-task overhead, and halved when tasks are long.
     */
    private static final class TaskSize {

        private static final int MIN = 2;
        private static final int MAX = 256;
        private static final long SHORT_NANOS = 50_000;
        private static final long LONG_NANOS = 4 * SHORT_NANOS;

        /** Written by tasks as they finish; the last write wins. */
        private volatile int current = MIN;

        private void adapt(int count, long nanos) {
            if (nanos > LONG_NANOS) {
                current = Math.max(MIN, count / 2);
            } else if (nanos < SHORT_NANOS && count == current) {
                current = Math.min(MAX, 2 * count);
            }
        }
    }

    /** Creates a reduction for one run. */
    @SuppressWarnings("unchecked")
    public Reduction(Of2<?, ?, ?, ?> function) {
        this.function = (Of2<Object, Object, Object, Exception>) function;
        head.after = tail;
        tail.before = head;
    }

    /** Returns the parallel stage whose results {@link #reduce} consumes. */
    public Stage taskStage(Stage input, FanOut policy) {
        Stage tasks = new FusedStage("", input, (upstream, _) -> new TaskPull(upstream));
        return ParallelPull.of(
                tasks,
                ParallelPull.Order.NONE,
                null,
                StageFunction.combining(policy, task -> combine((ReduceTask) task)));
    }

    // Called by tasks

    /** Returns null if the function did. The stage then fails the task without retrying it. */
    @SuppressWarnings("NullAway")
    private Object combine(ReduceTask task) throws Exception {
        Host host = CurrentContext.host();
        long start = host.nanoTime();
        List<Object> values = task.values;
        Object state = values.getFirst();
        for (int i = 1; i < values.size() && state != null; i++) {
            state = function.apply(Ownership.receive(state), Ownership.receive(values.get(i)));
        }
        task.size.adapt(values.size(), host.nanoTime() - start);
        return state;
    }

    // Called by the thread that fetches the next task

    /** Emits the tasks. Waiting results take priority over new elements, which would only add more results. */
    private final class TaskPull extends FusedPull {

        private TaskPull(Pull upstream) {
            super(upstream);
        }

        @Override
        public Object next() throws Exception {
            while (true) {
                ReduceTask next = nextResultTask();
                if (next == null && !inputEnded) { // no lock is needed, because only one thread at a time fetches tasks
                    next = nextElementTask(upstream);
                } else if (next == null && isDone()) {
                    return Signal.END;
                } else if (next == null) {
                    gate.awaitOrCancel(() -> hasReady() || isDone());
                }
                if (next != null) {
                    return next;
                }
            }
        }
    }

    /**
     * Returns a task that combines the next elements, or null if fewer than two remain. A single remaining element is treated as a result.
     */
    private @Nullable ReduceTask nextElementTask(Pull upstream) throws Exception {
        List<Object> values = new ArrayList<>();
        int size = elementTaskSize.current;
        Object next = Signal.END;
        while (values.size() < size && (next = upstream.next()) != Signal.END) {
            values.add(next);
        }
        return addElements(values, next == Signal.END);
    }

    private synchronized @Nullable ReduceTask addElements(List<Object> values, boolean inputEnds) {
        ReduceTask task = null;
        if (!values.isEmpty()) {
            Span span = insert(tail);
            runningTasks++;
            if (values.size() == 1) {
                complete(span, values);
            } else {
                task = new ReduceTask(span, values, elementTaskSize);
            }
        }
        if (inputEnds) {
            inputEnded = true; // from now on, two adjacent results are enough to form a task
            for (Span span = head.after; span != tail; span = span.after) {
                addIfReady(span);
            }
        }
        return task;
    }

    private synchronized @Nullable ReduceTask nextResultTask() {
        while (hasReady()) {
            Span span = ready.remove();
            List<Object> waiting = span.waiting;
            if (waiting != null && waiting.size() > 1) {
                int count = Math.min(waiting.size(), resultTaskSize.current);
                span.waiting = null;
                runningTasks++;
                if (count < waiting.size()) {
                    Span rest = insert(span.after);
                    rest.waiting = new ArrayList<>(waiting.subList(count, waiting.size()));
                    addIfReady(rest);
                }
                return new ReduceTask(span, List.copyOf(waiting.subList(0, count)), resultTaskSize);
            }
        }
        return null;
    }

    private synchronized boolean hasReady() {
        return !ready.isEmpty();
    }

    /** Returns whether there will be no more tasks. */
    private synchronized boolean isDone() {
        return inputEnded && runningTasks == 0 && ready.isEmpty();
    }

    // Called by the reader

    /** Returns the combination of all elements; empty if there are none. */
    @SuppressWarnings("unchecked")
    public <T> Optional<T> reduce(Pull pull) throws Exception {
        for (Object next = pull.next(); next != Signal.END; next = pull.next()) {
            var ended = (StageDelivery.EndedTask) next;
            ReduceTask task = (ReduceTask) ended.task();
            switch (ended.outcome()) {
                case Outcome.Success<Object>(var value, _) -> complete(task.span, List.of(value));
                case Outcome.Failure<Object>(var failure, _) -> omitFailedTask(task, failure);
                case Outcome.Cancelled<Object> _ -> throw new AssertionError("a cancelled task has no result");
            }
            gate.wake();
        }
        List<Object> all;
        synchronized (this) {
            all = head.after.waiting;
        }
        return all == null ? Optional.empty() : Optional.of((T) Ownership.keepForCaller(all.getFirst()));
    }

    /**
     * Omits the elements of a task whose failure the policy tolerates. If the task was combining partial results, throws the failure
     * instead, because omitting those results would also lose elements that did not fail.
     */
    private void omitFailedTask(ReduceTask task, Throwable failure) throws Exception {
        if (task.size == resultTaskSize) {
            throw StageFailures.sneakyThrow(failure);
        }
        task.values.forEach(Ownership::release);
        complete(task.span, List.of());
    }

    // Called by any thread

    /** Completes a span by joining its results with any adjacent waiting results. */
    private synchronized void complete(Span span, List<Object> values) {
        runningTasks--;
        List<Object> all = new ArrayList<>(values);
        Span before = span.before;
        if (before.waiting != null) {
            all.addAll(0, before.waiting);
            remove(before);
        }
        Span after = span.after;
        if (after.waiting != null) {
            all.addAll(after.waiting);
            remove(after);
        }
        if (all.isEmpty()) {
            remove(span);
        } else {
            span.waiting = all;
            addIfReady(span);
        }
    }

    @GuardedBy("this")
    private void addIfReady(Span span) {
        List<Object> waiting = span.waiting;
        if (waiting != null && waiting.size() >= (inputEnded ? TaskSize.MIN : resultTaskSize.current)) {
            ready.add(span);
        }
    }

    private static Span insert(Span after) {
        Span span = new Span();
        span.before = after.before;
        span.after = after;
        span.before.after = span;
        after.before = span;
        return span;
    }

    private static void remove(Span span) {
        span.before.after = span.after;
        span.after.before = span.before;
        span.waiting = null;
    }
}
