package dev.braid.pipeline.internal.graph;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A bounded queue between two segments, with one writer and one reader, in blocks of slots that are allocated as needed. */
public final class Lane {

    // A slot that is not null belongs to the reader, one that is null to the writer. So the reader never reads the writer's position: one
    // that lags behind finds a run of full slots and empties it without waiting for the writer, and elements cross between cores in chunks.
    // The writer reads the reader's position only when the lane is full by what it last read there (`knownHead`).
    //
    // Each put and each poll writes its change and then checks whether the other side waits at its gate. A side that waits registers at
    // its gate and then checks the lane. All four accesses are volatile, so neither side parks while there is something for it. An
    // acquiring read is not enough for that check, because it may be reordered with the registration.
    //
    // Slots in place of a second counter are taken from FastForward (Giacomoni et al., PPoPP 2008,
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

    /** How many elements the lane holds. Written by the reader before it takes the first element, and by {@link #extend}. */
    private volatile int capacity;

    /** Used by the thread that checks for deadlocks only. */
    private boolean extended;

    private final int blockSize;
    private final Waker reader;
    private final Gate writer;
    private final HeldElements held = new HeldElements();

    /** The segment that writes; null if the writer is outside of the pipeline. */
    private final @Nullable Segment writerSegment;

    /** The segment that reads; written before it does. */
    private volatile @Nullable Segment readerSegment;

    /** Finds the segments that may read later on; written before the lane is used, null if the reader is known then. */
    private @Nullable UnreadBranches laterReaders;

    /** The block to write; its last slot links to the next block. Only the writer uses it. */
    private @Nullable Object[] tailBlock;

    private int tailIndex;

    /** How many elements were put; written by the writer, read racily by {@link #size()}. */
    private long tail;

    /** The writer's last reading of {@link #head}. */
    private long knownHead;

    /** The block to read; only the reader uses it. */
    private @Nullable Object[] headBlock;

    private int headIndex;

    /** How many elements were taken; written by the reader, through {@link #HEAD}. */
    private volatile long head;

    /** Written by the writer: no more elements follow those in the lane. */
    private volatile boolean ended;

    /** Whether the end is due to a failure upstream; written before {@link #ended}. */
    private boolean truncated;

    /** Written by the reader: it wants no more elements. */
    private volatile boolean closed;

    /**
     * Creates a lane between two segments of a pipeline.
     *
     * @param label the stages that it connects, for messages
     * @param capacity how many elements it holds, at least 1
     * @param reader wakes the reader, which may wait for other lanes too
     * @param writer the segment that writes
     */
    public Lane(String label, int capacity, Waker reader, Segment writer) {
        this(label, capacity, reader, new Gate(), writer);
    }

    /**
     * Creates a lane to which a thread outside of the pipeline {@linkplain #offer offers} elements.
     *
     * @param reader where the reader waits
     * @param writer where the writer may wait for room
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

    /** Puts an element, after waiting for room. Returns false, and releases the element, if the reader wants no more. */
    public boolean put(Object element) throws InterruptedException {
        held.add(element); // first, because the wait may throw
        if (closed || (!hasRoom() && !awaitRoom())) {
            Ownership.release(element);
            return false;
        }
        write(element);
        return true;
    }

    /** Puts an element if there is room; returns whether it did. */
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
        // Spins until a quarter is free: with room for one element only, the writer would wait again for the next.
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

    /** Records that the end, which follows, is a {@link Truncation}. */
    public void truncate() {
        truncated = true;
    }

    /** Marks the end: no more elements follow. */
    public void end() {
        ended = true;
        reader.wake();
    }

    /** Whether the reader wants no more elements. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns the segment that writes; empty if the writer is outside of the pipeline. */
    List<Segment> writers() {
        return writerSegment == null ? List.of() : List.of(writerSegment);
    }

    // Called by the reader

    /** Declares the segment that reads. */
    public void setReader(Segment segment) {
        readerSegment = segment;
    }

    /** Declares the only segment that reads; returns false if there is one already. */
    synchronized boolean setOnlyReader(Segment segment) {
        if (readerSegment != null) {
            return false;
        }
        readerSegment = segment;
        return true;
    }

    /** Declares that a function may read the lane later on. */
    public void setLaterReaders(UnreadBranches branches) {
        laterReaders = branches;
    }

    /** Closes the lane if no segment reads it; returns whether that is so. */
    public boolean closeUnread() {
        if (readerSegment != null) {
            return false;
        }
        close();
        return true;
    }

    /** Sets how many elements the lane holds. Called before the first one is taken; some may have been put. */
    public void setCapacity(int elements) {
        capacity = elements;
        writer.wake();
    }

    /**
     * Makes room beyond what a {@code buffer(n)} has set, once, because its pipeline is stuck otherwise. Called while the writer waits for
     * room; returns false if there is nothing to extend.
     */
    boolean extend() {
        if (extended || capacity == CAPACITY) {
            return false;
        }
        extended = true;
        setCapacity(capacity + CAPACITY);
        return true;
    }

    /** Whether the lane holds an element. Other threads may ask too, while the reader waits. */
    public boolean isReady() {
        if (headIndex < blockSize) {
            return SLOT.getVolatile(headBlock, headIndex) != null;
        }
        Object next = SLOT.getVolatile(headBlock, blockSize);
        return next != null && SLOT.getVolatile((@Nullable Object[]) next, 0) != null;
    }

    /** Returns how many elements can be taken now, up to {@code max} and the end of a block. Does not read the writer's position. */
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
        headBlock[headIndex++] = null; // so that it can be collected
        long taken = (long) HEAD.get(this) + 1;
        HEAD.setVolatile(this, taken); // a full fence between making room and the check for a waiting writer
        writer.wake();
        held.remove(element);
        return element;
    }

    /** Whether the writer has marked the end. Elements that it put before may still be in the lane. */
    public boolean hasEnded() {
        return ended;
    }

    /** Returns whether the end is a {@link Truncation}. Called after {@link #hasEnded}. */
    boolean isTruncated() {
        return truncated;
    }

    /** Declares that the reader wants no more elements. */
    public void close() {
        closed = true;
        writer.wake();
    }

    /** Closes the lane and releases its elements. Called when the reader has stopped, or if there is none. */
    public void close(PipelineCloser closing) {
        close();
        held.close(closing);
    }

    // Called by any thread

    /** Returns how many elements the lane holds, approximately. */
    public int size() {
        return (int) Math.clamp(tail - head, 0, (long) capacity);
    }

    /** Returns the connected stages and the fill level, for the message of a deadlock. */
    @Override
    public String toString() {
        return label + (size() == capacity ? " is full with " : " holds ") + size() + (size() == 1 ? " element" : " elements");
    }
}
