package dev.braid.cli.cluster;

import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;

/** What a member has done with a {@link ProcessRequest}. */
sealed interface ProcessReply {

    /** Returns the end of a reply's message, from which older callers learn the member. */
    static String memberSuffix(String member) {
        return " (at " + member + ")";
    }

    /**
     * The process has ended.
     *
     * @param member its address
     * @param file the executed file
     * @param output identifies the rest of the output, which the member has stored
     */
    record Ended(
            String member,
            Bytes file,
            int pid,
            ProcessEnd end,
            long output,
            StreamStart out,
            StreamStart err) implements ProcessReply {

        boolean isComplete() {
            return out.isComplete() && err.isComplete();
        }
    }

    /**
     * The beginning of a stream.
     *
     * @param size of the whole stream
     */
    record StreamStart(Bytes bytes, long size) {

        boolean isComplete() {
            return bytes.latin1().length() == size;
        }
    }

    /** All slots are taken, so the process was not started. Another member may have a free one. */
    record Busy() implements ProcessReply {}

    /**
     * The program could not be started; {@code exitStatus} is the one of a shell.
     *
     * @param isShortage whether the member lacked a resource; always false from older members
     */
    record NotStarted(int exitStatus, String message, boolean isShortage) implements ProcessReply {}

    /** The output could not be stored, so the process was ended. */
    record NotStored(String message) implements ProcessReply {}
}
