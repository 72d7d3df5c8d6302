package dev.braid.cli.cluster;

import dev.braid.cli.task.ProcessRunner.ProcessEnd;
import dev.braid.cli.text.Bytes;

/** A member's reply to a {@link ProcessRequest}. */
sealed interface ProcessReply {

    /**
     * The process has exited or was killed.
     *
     * @param member the address of the member that ran the process
     * @param file the executed file
     * @param output the ID under which the member stores the rest of the output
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
     * The first chunk of an output stream.
     *
     * @param size the size of the whole stream, in bytes
     */
    record StreamStart(Bytes bytes, long size) {

        boolean isComplete() {
            return bytes.latin1().length() == size;
        }
    }

    /** The process was not started because this member is full or is shutting down. The caller can try another member. */
    record Busy() implements ProcessReply {}

    /** The process got the signal that is stopping the member, so its exit status means nothing. The caller resubmits the job. */
    record Interrupted() implements ProcessReply {}

    /**
     * The program could not be started. {@code exitStatus} is the status that a shell would report.
     *
     * @param isShortage whether the member lacked a resource
     */
    record NotStarted(int exitStatus, String message, boolean isShortage) implements ProcessReply {}

    /** The process was terminated because its output could not be stored. */
    record NotStored(String message) implements ProcessReply {}
}
