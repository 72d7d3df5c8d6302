package dev.braid.pipeline.internal.graph;

import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.stream.GroupRun;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Merges the output of several tasks, called feeders, into one stream. Each feeder fills its own lane, and one reader takes elements from
 * all the lanes. The reader starts the feeders when it first requests an element, and later joins them. When a feeder fails, the other
 * feeders are stopped at once, unless the exception ends a drain. The reader still receives all buffered elements, followed by the failure.
 */
public final class LaneMerger {

    // How the reader finds elements: it polls only the `current` lane and the lanes in `ready`, so the cost per element does not grow with
    // the number of lanes. Other lanes are "unlisted". A writer that adds to an unlisted lane sets `isListed` by CAS and pushes the lane
    // onto the `announced` stack, which the reader drains in a single operation.
    //
    // To unlist an empty lane, the reader clears `isListed` and rechecks the lane after a full fence. So either the writer sees the cleared
    // flag and announces the lane, or the reader sees the element.

    /**
     * The maximum number of elements taken from one lane before moving on to the next. The reader takes only the elements that were already
     * present when it switched to the lane, so that later arrivals cannot overtake elements in other lanes. Exact arrival order would need
     * a counter that all writers share.
     */
    private static final int ELEMENTS_PER_TURN = 64;

    private final OpeningContext opening;
    private final ContextSnapshot snapshot;
    private final String name;
    private final int capacity;
    private final Gate gate = new Gate();

    /** The feeders that were added before the reader requested its first element. */
    private final List<Callable<?>> firstFeeders = new ArrayList<>();

    /** The segments of {@link #firstFeeders}. */
    private final List<Segment> firstSegments = new ArrayList<>();

    /** The inputs that may still deliver elements. Added by the thread that adds a feeder, removed by the reader. */
    private final Set<Input> inputs = ConcurrentHashMap.newKeySet();

    /** The top of a stack of inputs that are ready to be read. Writers push onto it, and the reader takes the whole stack at once. */
    private final AtomicReference<@Nullable Input> announced = new AtomicReference<>();

    /** The nested run that executes the feeders. The reader writes this field before starting any feeder. */
    private volatile @Nullable GroupRun run;

    /** Whether all tasks have finished; written by the last task's thread. */
    private volatile boolean closed;

    /** The exception with which feeders have ended their part of a drain, or null; written by them, under this object's lock. */
    private volatile @Nullable Throwable drained;

    /** The lane of the feeder that finished last; written by that feeder before it ends the lane. */
    private volatile @Nullable Lane lastEnded;

    /** The sum of {@link Input#leftover} over the inputs. Increased by feeders that finish, decreased by the reader. */
    private final AtomicInteger backlog = new AtomicInteger();

    /** No feeders are added while the {@link #backlog} is at or above this limit. The deadlock detector may raise the limit. */
    private volatile long maxBacklog;

    /** The gate at which a feeder waits for the {@link #backlog} to shrink. */
    private final Gate backlogGate = new Gate();

    // These fields are used only by the reader: the inputs waiting to be read, the current input, and the number of elements that may still
    // be taken from the current input before moving on.
    private final Deque<Input> ready = new ArrayDeque<>();
    private @Nullable Input current;
    private int remainingTurn;

    /** The lane of one feeder, and its position in the reader's lists. */
    private final class Input implements Waker {

        private final Lane lane;

        /**
         * The reader's gate. The reference is copied here so that the writer need not load it from a cache line that the reader modifies
         * for each element.
         */
        private final Gate readerGate = gate;

        /**
         * Whether this input is on the announced stack, in the ready queue or being read. The writer or the reader sets this flag by CAS,
         * and the reader clears it.
         */
        private final AtomicBoolean isListed = new AtomicBoolean();

        /** The next input on the announced stack. Written by the writer that pushes this input, and later by the reader. */
        private @Nullable Input nextAnnounced;

        /**
         * The number of elements that were in the lane when the feeder finished. The value is at least 1, so that an empty lane also counts
         * toward the backlog. Written before the lane ends.
         */
        private int leftover;

        private Input(Segment segment, int laneCapacity) {
            lane = new Lane(name, laneCapacity, this, segment);
            lane.setReader(opening.segment());
        }

        @Override
        public void wake() {
            if (!isListed.get() && isListed.compareAndSet(false, true)) {
                do {
                    nextAnnounced = announced.get();
                } while (!announced.compareAndSet(nextAnnounced, this));
            }
            readerGate.wake();
        }
    }

    /** Produces the elements of one lane. */
    @FunctionalInterface
    public interface Feeder {

        /** Writes all of this feeder's elements to {@code output}. */
        void feed(Output output) throws Exception;
    }

    /** The writing end of a feeder's lane. */
    @FunctionalInterface
    public interface Output {

        /** Adds an element, waiting for free space if necessary. Returns false if the lane is closed. */
        boolean put(Object element) throws InterruptedException;
    }

    /**
     * Creates a merger without feeders.
     *
     * @param opening the context of the reading stage
     * @param name the name of the tasks and lanes
     * @param capacity the capacity of each lane, unless the last stage of the lane's input is a buffer
     */
    public LaneMerger(OpeningContext opening, String name, int capacity) {
        this.opening = opening;
        this.snapshot = opening.contextSnapshot();
        this.name = name;
        this.capacity = capacity;
        this.maxBacklog = capacity;
    }

    // Called by feeders, or before the feeders start

    /** Opens a stage and adds a feeder that copies the stage's elements into a lane. Returns the opened stage. */
    public Pull add(Stage stage) {
        Segment segment = opening.newSegment();
        return addOpened(stage, BufferStage.openForLane(opening.withSegment(segment), stage), segment);
    }

    /**
     * Like {@link #add(Stage)}, but for a stage that the caller has already opened in {@code segment} with {@link BufferStage#openForLane}.
     */
    Pull addOpened(Stage stage, Pull input, Segment segment) {
        add(output -> drain(input, output), segment, BufferStage.laneCapacity(stage, capacity));
        return input;
    }

    /** Adds a feeder with a lane of the default capacity. */
    public void add(Feeder feeder, Segment segment) {
        add(feeder, segment, capacity);
    }

    /** Adds a feeder. Called before the reader's first request, or later by another feeder. Does not block. */
    public void add(Feeder feeder, Segment segment, int laneCapacity) {
        Input input = new Input(segment, laneCapacity);
        Lane lane = input.lane;
        inputs.add(input);
        Callable<?> body = () -> {
            try {
                feeder.feed(lane::put);
            } catch (Throwable thrown) {
                if (!opening.run().drain().hasCaused(thrown)) {
                    throw thrown;
                }
                onDrained(thrown);
            } finally {
                lastEnded = lane;
                input.leftover = Math.max(1, lane.size());
                backlog.addAndGet(input.leftover);
                lane.end();
                segment.end();
            }
            return null;
        };
        GroupRun running = run;
        if (running == null) {
            firstFeeders.add(body);
            firstSegments.add(segment);
        } else {
            segment.markStarted();
            running.add(body);
        }
    }

    private synchronized void onDrained(Throwable thrown) {
        drained = opening.run().drain().combine(drained, thrown);
    }

    /**
     * Waits until the unread elements left by finished feeders would no longer fill a lane. A feeder calls this before it adds another
     * feeder. Otherwise, each new lane would add buffer space, and a slow reader would never apply backpressure.
     */
    public void awaitBacklog(Segment feeder) throws InterruptedException {
        if (backlog.get() >= maxBacklog) {
            BooleanSupplier hasRoom = () -> backlog.get() < maxBacklog;
            feeder.await(backlogGate, hasRoom, new Wait(hasRoom, () -> List.of(opening.segment()), lastEnded, this::extendBacklog));
        }
    }

    /**
     * Raises the backlog limit. Called when the pipeline would deadlock because the reader needs an element from another branch first. The
     * backlog must then absorb the lag between the branches.
     */
    private boolean extendBacklog() {
        maxBacklog = 4 * Math.max(maxBacklog, Lane.CAPACITY);
        backlogGate.wake();
        return true;
    }

    private static void drain(Pull input, Output output) throws Exception {
        input.pushTo(element -> {
            output.put(element);
            return true;
        });
        PipelineCloser.close(input).throwFailure();
    }

    private void onClosed() {
        closed = true;
        gate.wake();
    }

    // Called by the reader

    /** Returns the next element from any lane, or the end signal. */
    public Object next() throws Exception {
        startOnce();
        while (true) {
            boolean inputEnded = closed; // read before polling: if the flag is set, empty lanes stay empty
            Object element = poll();
            if (element != null) {
                return element;
            }
            if (inputEnded) {
                Objects.requireNonNull(run).finish();
                if (drained != null) {
                    throw StageFailures.sneakyThrow(drained);
                }
                return Signal.END;
            }
            opening.segment().await(gate, this::isReady, new Wait(this::isReady, this::writers, null));
        }
    }

    /** Like {@link #next()}, but returns null if nothing arrives within {@code nanos}. */
    public @Nullable Object next(long nanos) throws Exception {
        startOnce();
        if (!isReady()) {
            Segment segment = opening.segment();
            segment.beforeWaiting();
            segment.recordWait(new Wait(this::isReady, this::writers, null)); // this timed wait cannot be part of a deadlock
            try {
                if (!gate.await(() -> opening.segment().feedUntil(this::isReady), nanos)) {
                    return null;
                }
            } finally {
                segment.recordEndOfWait();
            }
        }
        return next();
    }

    /** Like {@link #next(long)}, but also registers the wait with the deadlock detector. */
    @Nullable Object nextUnderBackpressure(long nanos) throws Exception {
        opening.segment().enterWait(new Wait(this::isReady, this::writers, null));
        try {
            if (!gate.await(() -> opening.segment().feedUntil(this::isReady), nanos)) {
                return null;
            }
        } finally {
            opening.segment().leaveWait();
        }
        return next();
    }

    private void startOnce() {
        if (run == null) {
            GroupRun starting = opening.run().newGroup(name, snapshot, firstFeeders, this::onClosed);
            run = starting;
            firstSegments.forEach(Segment::markStarted);
            starting.start();
        }
    }

    /** Returns whether there may be something to read. Also called by the deadlock detector while the reader waits. */
    private boolean isReady() {
        Input reading = current;
        return closed || isOtherListed() || (reading != null && (reading.lane.isReady() || reading.lane.hasEnded()));
    }

    private boolean isOtherListed() {
        return !ready.isEmpty() || announced.get() != null;
    }

    private @Nullable Object poll() {
        while (true) {
            Input input = current;
            if (input == null) {
                takeAnnounced();
                current = input = ready.poll();
                if (input == null) {
                    return null;
                }
                remainingTurn = input.lane.countReady(ELEMENTS_PER_TURN);
            }
            boolean inputEnded = input.lane.hasEnded(); // read before polling: if the flag is set, an empty lane stays empty
            Object element = remainingTurn > 0 ? input.lane.poll() : null;
            if (element != null) {
                remainingTurn--;
                return element;
            }
            if (inputEnded && !input.lane.isReady()) {
                inputs.remove(input);
                backlog.addAndGet(-input.leftover);
                backlogGate.wake();
            } else if (isOtherListed()) {
                endTurn(input);
            } else {
                remainingTurn = input.lane.countReady(ELEMENTS_PER_TURN);
                if (remainingTurn == 0) {
                    return null; // the input remains current, so the reader keeps polling it and no announcement is needed
                }
                continue;
            }
            current = null;
        }
    }

    /** Moves announced inputs to the ready queue in FIFO order, which requires reversing the stack. */
    private void takeAnnounced() {
        Input first = null;
        for (Input last = announced.getAndSet(null); last != null; ) {
            Input before = last.nextAnnounced;
            last.nextAnnounced = first;
            first = last;
            last = before;
        }
        while (first != null) {
            ready.add(first);
            Input next = first.nextAnnounced;
            first.nextAnnounced = null;
            first = next;
        }
    }

    /** Requeues the input if it has more elements, and otherwise removes it from the reader's lists. */
    private void endTurn(Input input) {
        if (!input.lane.isReady()) {
            input.isListed.set(false);
            VarHandle.fullFence(); // orders the write to isListed before the final check of the lane; see above
            if ((!input.lane.isReady() && !input.lane.hasEnded()) || !input.isListed.compareAndSet(false, true)) {
                return;
            }
        }
        takeAnnounced(); // the announced inputs have waited longer, so queue them first
        ready.add(input);
    }

    /**
     * Returns the segments that may still produce elements. If all have finished, returns the segment that finished last. The end signal is
     * still on its way to the reader at that point, and {@link Backpressure} needs that segment to find out what delayed the signal.
     */
    List<Segment> writers() {
        List<Segment> active = inputs.stream()
                .map(input -> input.lane)
                .filter(lane -> !lane.hasEnded())
                .flatMap(lane -> lane.writers().stream())
                .toList();
        Lane last = lastEnded;
        return active.isEmpty() && last != null ? last.writers() : active;
    }

    /** Cancels and joins the tasks, and releases the elements in their lanes. */
    public void close(PipelineCloser closing) {
        GroupRun running = run;
        if (running != null) {
            closing.addSecondary(running.close());
            closing.addSecondary(drained);
            inputs.forEach(input -> input.lane.close(closing));
        }
    }

    /** Makes the lanes reject further elements, and wakes their writers. Called by any thread. */
    public void closeLanes() {
        inputs.forEach(input -> input.lane.close());
    }

    /** Returns how many elements the lanes hold, approximately. Called by any thread. */
    public int waiting() {
        return inputs.stream().mapToInt(input -> input.lane.size()).sum();
    }
}
