package dev.braid.benchmarks.peer;

import java.util.List;

/** A way to run a function on each of a list of tasks. */
public interface Peer {

    /** Returns the name in tables. */
    String name();

    /** Returns the results of all tasks, ordered if the peer keeps the order. Throws if a task fails. */
    List<Integer> map(List<Integer> tasks, Body body) throws Exception;
}
