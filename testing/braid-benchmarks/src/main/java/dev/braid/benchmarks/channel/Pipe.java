package dev.braid.benchmarks.channel;

/** Passes elements from senders to receivers. */
public interface Pipe {

    /** Sends an element. A buffered pipe blocks while the buffer is full; an unbuffered pipe blocks until the element is received. */
    void send(Integer element) throws InterruptedException;

    /** Receives the next element. Waits until one is sent. */
    Integer receive() throws InterruptedException;
}
