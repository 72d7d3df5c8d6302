package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/** The buffer of a rendezvous channel: always full and always empty. */
final class NoBuffer extends Buffer {

    @Override
    boolean offer(Object element) {
        return false;
    }

    @Override
    @Nullable Object poll() {
        return null;
    }

    @Override
    boolean hasRoom(int count) {
        return false;
    }

    @Override
    boolean hasElements(int count) {
        return false;
    }

    @Override
    int size() {
        return 0;
    }

    @Override
    void release() {
        // holds no memory
    }

    @Override
    public String toString() {
        return "rendezvous";
    }
}
