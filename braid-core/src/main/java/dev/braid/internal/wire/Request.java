package dev.braid.internal.wire;

/**
 * Goes from a caller to a member, which answers each with a {@link Response}. Either may be lost, late or repeated, so the commands and events
 * in them pass through an {@link Outbox} and an {@link Inbox}.
 *
 * @param caller identifies the caller
 * @param session grows when the caller has given the member up, and its tasks run elsewhere. The member then cancels those that it has
 * @param token as in the responses of this session; 0 before the first, which asks the member to begin the session
 * @param contact since when the caller waits for a response, on the clock of the member. The lease counts from then
 * @param isAlone whether the caller waits for no other response, so that the events that it lacks are lost
 * @param expected the number of the next event; the caller has all before it
 * @param revision which compatible additions to the protocol the caller knows: 0 for none, or {@link #REVISION}
 */
public record Request(long caller, long session, long token, long contact, boolean isAlone, long expected, Batch commands, int revision) {

    /** Adds {@link Event.Warning}. */
    public static final int REVISION = 1;

    public byte[] toBytes() {
        return Frames.write(out -> {
            out.writeLong(caller);
            out.writeLong(session);
            out.writeLong(token);
            out.writeLong(contact);
            out.writeBoolean(isAlone);
            out.writeLong(expected);
            commands.write(out);
            out.writeInt(revision);
        });
    }

    /**
     * Reads a request.
     *
     * @throws IncompatibleException if {@code bytes} come from another version of Braid
     */
    public static Request of(byte[] bytes) {
        return Frames.read(
                bytes,
                in -> new Request(
                        in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readBoolean(), in.readLong(),
                        Batch.read(in, Command::read), Frames.readAppendedInt(in, 0)));
    }
}
