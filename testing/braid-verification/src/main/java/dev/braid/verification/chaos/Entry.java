package dev.braid.verification.chaos;

import dev.braid.internal.host.Host;
import java.util.List;

/**
 * One line of the journal.
 *
 * @param time in nanoseconds, on the clock that all nodes share
 * @param subject the name of a call, or of one run of a task; empty if the entry is about its node
 */
record Entry(long time, Type type, String node, String subject, String text) {

    enum Type {

        /** The process of a node is started. */
        UP,
        DOWN,

        /** The text has the members that a node lists from now on. */
        VIEW,

        /** The calls of a node have ended, and it reaches all members. */
        SETTLED,

        /** The text has the kind of the call, its limit, its timeout in milliseconds, and the members that can run its tasks. */
        CALL,

        /** A call has ended as it must. */
        RETURNED,

        /** A call has ended as it may after some faults. The text has the exception. */
        FAILED,

        /** A call has failed with an error about the cluster secret. The text has the exception. */
        REJECTED,

        /** A call has ended as it never may. The text says how. */
        WRONG,

        /** The text has the call of a task, its index, and its attempt. */
        BEGUN,
        ENDED,

        /** Replaces {@link #ENDED} for a task that failed because of a full disk. */
        DISK_FULL,

        /** A caller has received a task's exception. The text has the task, the member that threw it, and its suppressed messages. */
        CAUGHT
    }

    static Entry now(Type type, String node, String subject, String text) {
        return new Entry(Host.ofCaller().nanoTime(), type, node, subject, text);
    }

    String toLine() {
        return time + "\t" + type + "\t" + node + "\t" + subject + "\t" + text.replace('\n', ' ');
    }

    static Entry ofLine(String line) {
        String[] fields = line.split("\t", 5);
        return new Entry(Long.parseLong(fields[0]), Type.valueOf(fields[1]), fields[2], fields[3], fields[4]);
    }

    List<String> words() {
        return List.of(text.split(" ", -1));
    }
}
