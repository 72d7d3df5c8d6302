package dev.braid.cli.cluster;

/**
 * Carries the reply for a failed job to the caller. The library detects a broken member by the exceptions that its tasks throw, and would
 * count a returned reply as a success.
 */
final class JobFailedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final byte[] reply;

    JobFailedException(String message, ProcessReply reply) {
        super(message, null, false, false);
        this.reply = ProcessCodec.write(reply);
    }

    ProcessReply reply() {
        return ProcessCodec.readReply(reply);
    }
}
