package dev.braid.internal.wire;

/**
 * A request from a caller to a member, which answers with a {@link Response}. Requests and responses may be lost, delayed or duplicated, so
 * their commands and events pass through an {@link Outbox} and an {@link Inbox}.
 *
 * @param caller identifies the caller
 * @param session the session number. The caller increases this number after declaring the member lost and moving the member's tasks
 *     elsewhere. The member then cancels the old session's tasks
 * @param token the token from this session's responses; 0 until the first response arrives. A token of 0 asks the member to open the
 *     session
 * @param contact when the caller started waiting for a response, on the member's clock. The lease is measured from this time
 * @param isAlone whether the caller has no other request in flight. If so, any events that the caller has not received were lost
 * @param expected the sequence number of the next event; the caller has received all earlier events
 */
public record Request(long caller, long session, long token, long contact, boolean isAlone, long expected, Batch commands) {

    public byte[] toBytes() {
        return Frames.write(out -> {
            out.writeLong(caller);
            out.writeLong(session);
            out.writeLong(token);
            out.writeLong(contact);
            out.writeBoolean(isAlone);
            out.writeLong(expected);
            commands.write(out);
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
                        Batch.read(in, Command::read)));
    }
}
