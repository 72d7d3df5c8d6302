package dev.braid.internal.wire;

/**
 * A member's response to a {@link Request}.
 *
 * @param token a positive number that identifies the session. The session number is not enough, because a delayed request may open another
 *     session with the same number after a restart. Only {@link #NO_SESSION} and {@link #FAILED} have tokens that are not positive
 * @param time the current time on the member's clock
 * @param slots the member's maximum number of concurrent tasks per run; 0 if the member is not accepting tasks
 * @param expected the sequence number of the next command; the member has executed all earlier commands
 * @param otherTasks the number of tasks from other callers on the member
 */
public record Response(long token, long time, int slots, long expected, Batch events, int otherTasks) {

    /** The member does not know the session, and has none of the caller's tasks. */
    public static final Response NO_SESSION = new Response(0, 0, 0, 0, Batch.EMPTY, 0);

    /** The member ran out of memory while responding. The caller treats the request as lost. */
    public static final Response FAILED = new Response(-1, 0, 0, 0, Batch.EMPTY, 0);

    /**
     * Returns the response for a caller with an incompatible version of Braid. The response contains only this member's protocol version.
     */
    public static byte[] ofOtherVersion() {
        return new byte[] {Frames.VERSION};
    }

    public byte[] toBytes() {
        return Frames.write(out -> {
            out.writeLong(token);
            out.writeLong(time);
            out.writeInt(slots);
            out.writeLong(expected);
            events.write(out);
            out.writeInt(otherTasks);
        });
    }

    /**
     * Reads a response.
     *
     * @throws IncompatibleException if {@code bytes} come from another version of Braid
     */
    public static Response of(byte[] bytes) {
        return Frames.read(bytes, in -> new Response(
                in.readLong(), in.readLong(), in.readInt(), in.readLong(), Batch.read(in, Event::read), in.readInt()));
    }
}
