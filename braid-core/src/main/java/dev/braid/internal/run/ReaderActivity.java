package dev.braid.internal.run;

import java.util.concurrent.atomic.AtomicLong;

/** Shows whether the reader of a stream is still at work, without reading the clock for each result. */
public final class ReaderActivity {

    /** Incremented by the reader before and after each read, so the count is odd during a read. */
    private final AtomicLong steps = new AtomicLong();

    /** Called before the reader waits for a result. The read includes handing the result to the stream's next operation. */
    public void onReadStarted() {
        steps.setOpaque(steps.getPlain() | 1);
    }

    public void onReadFinished() {
        steps.setOpaque((steps.getPlain() | 1) + 1);
    }

    /** Returns a value for {@link #isIdleSince}. */
    public long mark() {
        return steps.getOpaque();
    }

    /** Returns whether no read has been in progress at any time since {@link #mark} returned {@code mark}. */
    public boolean isIdleSince(long mark) {
        return mark % 2 == 0 && steps.getOpaque() == mark;
    }
}
