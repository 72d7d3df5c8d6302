package dev.braid.benchmarks.channel;

/** Creates pipes of one kind. */
public interface PipeFactory<P extends Pipe> {

    /** Returns the name of this kind in tables. */
    String name();

    /** Returns a new pipe; one of capacity 0 has no buffer, so that sender and receiver wait for each other. */
    P newPipe(int capacity);

    /** Returns a receiver that takes from whichever of two pipes has an element. Not all kinds support it. */
    default Receiver select(P one, P other) {
        throw new UnsupportedOperationException(name() + " cannot wait for two at once");
    }

    /** Receives the next element. */
    @FunctionalInterface
    interface Receiver {
        Integer receive() throws InterruptedException;
    }
}
