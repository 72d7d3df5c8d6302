package dev.braid.benchmarks.peer;

import java.util.List;

/** A library or idiom that applies a function to a list of tasks. */
public interface Peer {

    /** Returns the name shown in result tables. */
    String name();

    /** Returns the results of all tasks, in input order if this peer preserves order. Throws if a task fails. */
    List<Integer> map(List<Integer> tasks, Body body) throws Exception;
}
