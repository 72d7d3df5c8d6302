package dev.braid.benchmarks.channel;

/** Creates pipes of one kind. */
public interface PipeFactory<P extends Pipe> {

    /** Returns the name shown in result tables. */
    String name();

    /** Returns a new pipe. If the capacity is 0, the pipe is unbuffered, so the sender and receiver rendezvous. */
    P newPipe(int capacity);

    /** Returns a receiver that takes from whichever of the two pipes has an element (optional operation). */
    default Receiver select(P one, P other) {
        throw new UnsupportedOperationException(name() + " cannot wait for two at once");
    }

    /** Receives the next element. */
    @FunctionalInterface
    interface Receiver {
        Integer receive() throws InterruptedException;
    }
}
