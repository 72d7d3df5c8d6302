package dev.braid.benchmarks.peer;

import java.util.List;

/** Gives a peer another name, for rows with several of one kind. */
public record RenamedPeer(String name, Peer peer) implements Peer {

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        return peer.map(tasks, body);
    }
}
