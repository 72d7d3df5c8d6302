package dev.braid.benchmarks.channel;

/** Transfers elements through a topology of channels of one kind. */
public interface Transport {

    /** Returns the name shown in result tables. */
    String name();

    /** Starts the senders, stages and receivers, transfers all elements, and returns the sum of the elements received. */
    long transfer(Topology topology) throws Exception;
}
