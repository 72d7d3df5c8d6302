package dev.braid.benchmarks.peer;

import java.util.List;

/** Renames a peer, so that a row can contain several peers of the same type. */
public record RenamedPeer(String name, Peer peer) implements Peer {

    @Override
    public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
        return peer.map(tasks, body);
    }
}
