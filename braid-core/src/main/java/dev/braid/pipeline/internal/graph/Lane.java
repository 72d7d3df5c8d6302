package dev.braid.pipeline.internal.graph;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A bounded single-writer, single-reader queue between two segments. Its slots are allocated in blocks, on demand. */
public final class Lane {

    // A non-null slot belongs to the reader, and a null slot belongs to the writer. The reader therefore never reads the writer's position.
    // A reader that lags behind finds a sequence of full slots and empties them without waiting for the writer, so elements move between
    // cores in batches. The writer reads the reader's position only when its cached copy (`knownHead`) suggests that the lane is full.
    //
    // Each put and each poll writes its change and then checks whether the other side is waiting at its gate. A thread that is about to
    // wait registers at its gate and then checks the lane. All four accesses are volatile, so no wakeup is lost. An acquiring read is not
    // enough for checking the lane, because it may be reordered with the registration.
    //
    // The idea of using the slots instead of a second counter comes from FastForward (Giacomoni et al., PPoPP 2008,
    // https://doi.org/10.1145/1345206.1345215).

    /** The default capacity, in elements. */
    public static final int CAPACITY = 256;

    private static final int MAX_BLOCK_SIZE = 256;

    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(Object[].class);
    private static final VarHandle HEAD;

    static {
        try {
            HEAD = MethodHandles.lookup().findVarHandle(Lane.class, "head", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final String label;

    /** The maximum number of elements. Written by the reader before it takes the first element, and by {@link #extend}. */
    private volatile int capacity;

    /** Whether {@link #extend} has already increased the capacity. Used only by the deadlock detector's thread. */
    private boolean extended;

    private final int blockSize;
    private final Waker reader;
    private final Gate writer;
    private final HeldElements held = new HeldElements();

    /** The writing segment, or null if the writer is outside the pipeline. */
    private final @Nullable Segment writerSegment;

    /** The reading segment. Set before that segment starts to read. */
    private volatile @Nullable Segment readerSegment;

    /**
     * Supplies the segments that may start reading later in the run, or null if the reader is known up front. Set before the lane is used.
     */
    private @Nullable UnreadBranches laterReaders;

    /** The block that is being written. Its last slot links to the next block. Only the writer uses this field. */
    private @Nullable Object[] tailBlock;

    private int tailIndex;

    /** The total number of elements added. Written by the writer, and read racily by {@link #size()}. */
    private long tail;

    /** The writer's cached copy of {@link #head}. */
    private long knownHead;

    /** The block that is being read. Only the reader uses this field. */
    private @Nullable Object[] headBlock;

    private int headIndex;

    /** The total number of elements removed. Written by the reader through {@link #HEAD}. */
    private volatile long head;

    /** Set by the writer to signal that no more elements will be added. */
    private volatile boolean ended;

    /** Whether the lane ended because of an upstream failure. Written before {@link #ended}. */
    private boolean truncated;

    /** Set by the reader when it wants no more elements. */
    private volatile boolean closed;

    /**
     * Creates a lane between two segments of a pipeline.
     *
     * @param label identifies the stages that the lane connects, for messages
     * @param capacity the maximum number of elements, at least 1
     * @param reader wakes the reader, which may wait for other lanes too
     * @param writer the segment that writes
     */
    public Lane(String label, int capacity, Waker reader, Segment writer) {
        this(label, capacity, reader, new Gate(), writer);
    }

    /**
     * Creates a lane to which a thread outside the pipeline {@linkplain #offer offers} elements.
     *
     * @param reader the gate at which the reader waits
     * @param writer the gate at which the writer may wait for free space
     */
    public Lane(Gate reader, Gate writer) {
        this("", CAPACITY, reader, writer, null);
    }

    private Lane(String label, int capacity, Waker reader, Gate writer, @Nullable Segment writerSegment) {
        this.writer = writer;
        this.label = label;
        this.capacity = capacity;
        this.blockSize = Math.min(capacity, MAX_BLOCK_SIZE);
        this.reader = reader;
        this.writerSegment = writerSegment;
        this.headBlock = this.tailBlock = new @Nullable Object[blockSize + 1];
    }

    // Called by the writer

    /** Adds an element, waiting for free space if necessary. If the reader has closed the lane, releases the element and returns false. */
    public boolean put(Object element) throws InterruptedException {
        held.add(element); // record the element first, because the wait below may throw
        if (closed || (!hasRoom() && !awaitRoom())) {
            Ownership.release(element);
            return false;
        }
        write(element);
        return true;
    }

    /** Adds an element unless the lane is full, and returns whether the element was added. */
    public boolean offer(Object element) {
        if (!hasRoom()) {
            return false;
        }
        write(element);
        return true;
    }

    private void write(Object element) {
        if (tailIndex == blockSize) {
            @Nullable Object[] next = new @Nullable Object[blockSize + 1];
            SLOT.setVolatile(tailBlock, blockSize, next);
            tailBlock = next;
            tailIndex = 0;
        }
        SLOT.setVolatile(tailBlock, tailIndex++, element);
        tail++;
        reader.wake();
    }

    public boolean hasRoom() {
        if (tail - knownHead < capacity) {
            return true;
        }
        knownHead = head;
        return tail - knownHead < capacity;
    }

    private boolean awaitRoom() throws InterruptedException {
        // Spin until a quarter of the lane is free. With only one free slot, the writer would have to wait again for the next element.
        if (writer.spin(() -> tail - head <= capacity - (capacity + 3) / 4 || closed)) {
            return !closed;
        }
        BooleanSupplier canProceed = () -> tail - head < capacity || closed;
        Objects.requireNonNull(writerSegment).await(writer, canProceed, new Wait(canProceed, this::readers, this));
        return !closed;
    }

    private List<Segment> readers() {
        Segment known = readerSegment;
        if (known != null) {
            return List.of(known);
        }
        return laterReaders == null ? List.of() : laterReaders.segments();
    }

    /** Records that the lane is about to end because of an upstream failure. See {@link Truncation}. */
    public void truncate() {
        truncated = true;
    }

    /** Signals that no more elements will be added. */
    public void end() {
        ended = true;
        reader.wake();
    }

    /** Whether the reader wants no more elements. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns a list containing the writing segment, or an empty list if the writer is outside the pipeline. */
    List<Segment> writers() {
        return writerSegment == null ? List.of() : List.of(writerSegment);
    }

    // Called by the reader

    /** Sets the reading segment. */
    public void setReader(Segment segment) {
        readerSegment = segment;
    }

    /** Sets the reading segment, or returns false if the lane already has a reader. */
    synchronized boolean setOnlyReader(Segment segment) {
        if (readerSegment != null) {
            return false;
        }
        readerSegment = segment;
        return true;
    }

    /** Records that a user function may start reading the lane later in the run. */
    public void setLaterReaders(UnreadBranches branches) {
        laterReaders = branches;
    }

    /** Closes the lane and returns true if the lane has no reader. Otherwise, returns false. */
    public boolean closeUnread() {
        if (readerSegment != null) {
            return false;
        }
        close();
        return true;
    }

    /** Sets the capacity. Called before the first element is taken, although elements may already have been added. */
    public void setCapacity(int elements) {
        capacity = elements;
        writer.wake();
    }

    /**
     * Increases a capacity that {@code buffer(n)} has set, because the pipeline would otherwise be deadlocked. Called while the writer is
     * waiting for free space. Returns false if the lane has the default capacity or has already been extended.
     */
    boolean extend() {
        if (extended || capacity == CAPACITY) {
            return false;
        }
        extended = true;
        setCapacity(capacity + CAPACITY);
        return true;
    }

    /** Returns whether the lane contains an element. Other threads may also call this method while the reader is waiting. */
    public boolean isReady() {
        if (headIndex < blockSize) {
            return SLOT.getVolatile(headBlock, headIndex) != null;
        }
        Object next = SLOT.getVolatile(headBlock, blockSize);
        return next != null && SLOT.getVolatile((@Nullable Object[]) next, 0) != null;
    }

    /** Returns the number of elements available in the current block, up to {@code max}. Does not read the writer's position. */
    int countReady(int max) {
        if (peek() == null) {
            return 0;
        }
        int count = 1;
        while (count < max && headIndex + count < blockSize && SLOT.getAcquire(headBlock, headIndex + count) != null) {
            count++;
        }
        return count;
    }

    private @Nullable Object peek() {
        if (headIndex == blockSize) {
            Object next = SLOT.getAcquire(headBlock, blockSize);
            if (next == null) {
                return null;
            }
            headBlock = (@Nullable Object[]) next;
            headIndex = 0;
        }
        return SLOT.getAcquire(headBlock, headIndex);
    }

    /** Takes the next element; returns null if the lane is empty. */
    public @Nullable Object poll() {
        Object element = peek();
        if (element == null) {
            return null;
        }
        headBlock[headIndex++] = null; // lets the element be garbage collected
        long taken = (long) HEAD.get(this) + 1;
        HEAD.setVolatile(this, taken); // a full fence between freeing the slot and checking for a waiting writer
        writer.wake();
        held.remove(element);
        return element;
    }

    /** Returns whether the writer has called {@link #end}. The lane may still contain elements. */
    public boolean hasEnded() {
        return ended;
    }

    /** Returns whether the lane ended because of an upstream failure (see {@link Truncation}). Called after {@link #hasEnded}. */
    boolean isTruncated() {
        return truncated;
    }

    /** Declares that the reader wants no more elements. */
    public void close() {
        closed = true;
        writer.wake();
    }

    /** Closes the lane and releases its elements. Called when the reader has stopped, or if the lane has no reader. */
    public void close(PipelineCloser closing) {
        close();
        held.close(closing);
    }

    // Called by any thread

    /** Returns the approximate number of elements in the lane. */
    public int size() {
        return (int) Math.clamp(tail - head, 0, (long) capacity);
    }

    /** Describes the connected stages and the number of buffered elements, for use in a deadlock message. */
    @Override
    public String toString() {
        return label + (size() == capacity ? " is full with " : " holds ") + size() + (size() == 1 ? " element" : " elements");
    }
}
