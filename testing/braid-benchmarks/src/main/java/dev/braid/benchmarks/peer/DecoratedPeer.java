package dev.braid.benchmarks.peer;

import java.util.List;

/** Adds behavior, such as retries, to each task of another peer. */
public record DecoratedPeer(String name, Peer peer, Decorator decorator) implements Peer {

    /** Runs one task with the added behavior. */
    @FunctionalInterface
    public interface Decorator {

        Integer apply(Body body, Integer task) throws Exception;
    }

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        return peer.map(tasks, task -> decorator.apply(body, task));
    }
}
