package dev.braid.verification.chaos;

import dev.braid.internal.host.Host;
import java.util.List;

/**
 * An event in the journal, which is the combined log of all nodes.
 *
 * @param time in nanoseconds, on the clock that all nodes share
 * @param subject the name of a call, or of one execution of a task; empty if the entry is about its node
 */
record Entry(long time, Type type, String node, String subject, String text) {

    enum Type {

        /** A node's process was started. */
        UP,
        DOWN,

        /** A node's view of the cluster has changed. The text lists the members that the node now sees. */
        VIEW,

        /** All of a node's calls have finished, and the node can reach every member. */
        SETTLED,

        /**
         * A call has started. The text contains the call's kind, concurrency limit and timeout in milliseconds, followed by the members
         * that can run the tasks.
         */
        CALL,

        /** A call has finished with the expected result. */
        RETURNED,

        /** A call has failed in a way that some faults can explain. The text contains the exception. */
        FAILED,

        /** A call has failed with an error about the cluster secret. The text contains the exception. */
        REJECTED,

        /** A call has finished with a result that no fault can explain. The text describes the problem. */
        WRONG,

        /** A task has started. The text contains the call's name, the task's index and the attempt number. */
        BEGUN,
        ENDED,

        /** Replaces {@link #ENDED} for a task that failed because of a full disk. */
        DISK_FULL,

        /**
         * A caller has received a task's exception. The text contains the task's name, the member on which the task failed, and the
         * messages of the suppressed exceptions.
         */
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
