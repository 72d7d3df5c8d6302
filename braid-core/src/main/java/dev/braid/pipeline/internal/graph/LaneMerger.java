package dev.braid.pipeline.internal.graph;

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
 * Merges the output of several tasks, the feeders, into one stream: each feeder fills its own lane, and one reader takes from all of them.
 * The reader starts the tasks with its first request, and joins them. When a feeder fails, the others are stopped at once; the reader still
 * receives all buffered elements, followed by the failure.
 */
public final class LaneMerger {

    // How the reader finds elements. It polls one lane, `current`, and the lanes in `ready`, but never all lanes, so that the cost of an
    // element does not grow with their number. A lane that is in neither is unlisted: a writer that puts something there lists it, by CAS
    // on `isListed`, and pushes it onto the stack `announced`, from which the reader takes all lanes at once.
    //
    // Before the reader unlists an empty lane, it resets `isListed` and, after a full fence, checks the lane once more. So either the
    // writer sees the reset and announces the lane, or the reader sees the element.

    /**
     * The maximum number of elements taken from one lane before moving on to the next. A turn covers only the elements that were there when
     * it started, so that later ones cannot overtake another lane. Exact arrival order would need a counter that all writers share.
     */
    private static final int ELEMENTS_PER_TURN = 64;

    private final OpeningContext opening;
    private final String name;
    private final int capacity;
    private final Gate gate = new Gate();

    /** Feeders that were added before the start. */
    private final List<Callable<?>> firstFeeders = new ArrayList<>();

    /** The segments of {@link #firstFeeders}. */
    private final List<Segment> firstSegments = new ArrayList<>();

    /** The inputs that may still deliver elements. Added by the thread that adds a feeder, removed by the reader. */
    private final Set<Input> inputs = ConcurrentHashMap.newKeySet();

    /** The top of a stack of inputs that have something for the reader. Writers push, the reader takes the whole stack. */
    private final AtomicReference<@Nullable Input> announced = new AtomicReference<>();

    /** Written by the reader at the start, before any task can read it. */
    private volatile @Nullable GroupRun run;

    /** Whether all tasks have finished; written by the last task's thread. */
    private volatile boolean closed;

    /** The lane of the feeder that finished last; written by that feeder before it ends the lane. */
    private volatile @Nullable Lane lastEnded;

    /** The sum of {@link Input#leftover} over the inputs. Increased by feeders that finish, decreased by the reader. */
    private final AtomicInteger backlog = new AtomicInteger();

    /** The {@link #backlog} at which no more feeders are added; raised by the deadlock detector. */
    private volatile long maxBacklog;

    /** Where a feeder waits for the {@link #backlog} to shrink. */
    private final Gate backlogGate = new Gate();

    // Used only by the reader: the inputs waiting for a turn, the current input, and how many more elements it may deliver in this turn.
    private final Deque<Input> ready = new ArrayDeque<>();
    private @Nullable Input current;
    private int remainingTurn;

    /** The lane of one feeder, and its position in the reader's lists. */
    private final class Input implements Waker {

        private final Lane lane;

        /** The reader's gate. Copied here so that the writer is not slowed down by a cache line that the reader writes for each element. */
        private final Gate readerGate = gate;

        /** Whether this input is announced, ready or current. Set by the writer or the reader by CAS, reset by the reader. */
        private final AtomicBoolean isListed = new AtomicBoolean();

        /** The next input on the stack of announced ones. Written by the writer that pushes this one, then by the reader. */
        private @Nullable Input nextAnnounced;

        /** How many elements the feeder left in the lane, but at least 1 for the lane itself. Written before the lane ends. */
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

        /** Puts elements until there are no more. */
        void feed(Output output) throws Exception;
    }

    /** The writing end of a feeder's lane. */
    @FunctionalInterface
    public interface Output {

        /** Puts an element, waiting for room if necessary. */
        void put(Object element) throws InterruptedException;
    }

    /**
     * Creates a merger without feeders.
     *
     * @param opening the context of the reading stage
     * @param name the name of the tasks and lanes
     * @param capacity the capacity of each lane whose input does not end with a buffer
     */
    public LaneMerger(OpeningContext opening, String name, int capacity) {
        this.opening = opening;
        this.name = name;
        this.capacity = capacity;
        this.maxBacklog = capacity;
    }

    // Called by feeders, and before the start

    /** Opens a stage and adds a feeder that puts all its elements. Returns the opened stage. */
    public Pull add(Stage stage) {
        Segment segment = opening.newSegment();
        return addOpened(stage, BufferStage.openForLane(opening.withSegment(segment), stage), segment);
    }

    /** Like {@link #add(Stage)}, but for a stage that the caller has opened for a lane, in {@code segment}. */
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
                feeder.feed(element -> lane.put(element));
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

    /**
     * Waits until the lanes of finished feeders together hold less than one full lane. Called by a feeder before it adds another, because
     * each new lane would otherwise bring new room, and a slow reader would never apply backpressure.
     */
    public void awaitBacklog(Segment feeder) throws InterruptedException {
        if (backlog.get() >= maxBacklog) {
            BooleanSupplier hasRoom = () -> backlog.get() < maxBacklog;
            feeder.await(backlogGate, hasRoom, new Wait(hasRoom, () -> List.of(opening.segment()), lastEnded, this::extendBacklog));
        }
    }

    /** Called if branches would deadlock because the reader needs another branch first. The backlog then has to cover that lag. */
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
            boolean inputEnded = closed; // read first: if true, empty lanes stay empty
            Object element = poll();
            if (element != null) {
                return element;
            }
            if (inputEnded) {
                Objects.requireNonNull(run).finish();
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
                if (!gate.await(this::isReady, nanos)) {
                    return null;
                }
            } finally {
                segment.recordEndOfWait();
            }
        }
        return next();
    }

    /** Like {@link #next(long)}, but the deadlock detector sees the wait. */
    @Nullable Object nextWhileHeldBack(long nanos) throws Exception {
        opening.segment().enterWait(new Wait(this::isReady, this::writers, null));
        try {
            if (!gate.await(this::isReady, nanos)) {
                return null;
            }
        } finally {
            opening.segment().leaveWait();
        }
        return next();
    }

    private void startOnce() {
        if (run == null) {
            GroupRun starting = opening.run().newGroup(name, firstFeeders, this::onClosed);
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
            boolean inputEnded = input.lane.hasEnded(); // read first: if true, an empty lane stays empty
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
                    return null; // the input stays current, and the reader waits for it without an announcement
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

    /** Requeues an input that has more elements, or unlists an empty one. */
    private void endTurn(Input input) {
        if (!input.lane.isReady()) {
            input.isListed.set(false);
            VarHandle.fullFence(); // orders the reset before the final check of the lane; see above
            if ((!input.lane.isReady() && !input.lane.hasEnded()) || !input.isListed.compareAndSet(false, true)) {
                return;
            }
        }
        takeAnnounced(); // the others have waited longer
        ready.add(input);
    }

    /**
     * Returns the segments that may still produce elements, or the last one if all have finished. The end of the stream is then in flight,
     * and {@link Backpressure} still has to find out what delayed it.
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
