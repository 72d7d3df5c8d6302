package dev.braid.cli.task;

import java.util.BitSet;

/** Assigns each running job the lowest unused slot number, starting at 1. */
final class SlotAllocator {

    private final BitSet taken = new BitSet();

    synchronized int acquire() {
        int slot = taken.nextClearBit(1);
        taken.set(slot);
        return slot;
    }

    synchronized void release(int slot) {
        taken.clear(slot);
    }
}
