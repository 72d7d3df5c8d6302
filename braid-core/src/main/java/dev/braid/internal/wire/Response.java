package dev.braid.internal.wire;

/**
 * A member's response to a {@link Request}.
 *
 * @param token tells this session from one with the same number that a late request has begun after a restart; positive. Otherwise that of
 *     {@link #NO_SESSION} or {@link #FAILED}
 * @param time the clock of the member
 * @param slots how many tasks of one run the member runs at once; 0 if it takes no new tasks
 * @param expected the number of the next command; the member has carried out all before it
 * @param otherTasks how many tasks of other callers the member has, or {@link #NOT_REPORTED}
 * @param revision which later additions to the protocol the member knows: from 0 for none to {@link #REVISION}
 */
public record Response(long token, long time, int slots, long expected, Batch events, int otherTasks, int revision) {

    /** Revision 1 adds {@link Command.Begin#startBy}, and revision 2 adds {@link Command.KeepResults}. */
    public static final int REVISION = 2;

    /** Marks a member with an older version of Braid, which neither reports its load nor knows {@link Command.Standby}. */
    public static final int NOT_REPORTED = -1;

    /** The member does not know the session, and has none of the caller's tasks. */
    public static final Response NO_SESSION = new Response(0, 0, 0, 0, Batch.EMPTY, 0, REVISION);

    /** The member could not answer, for lack of memory. The request counts as lost. */
    public static final Response FAILED = new Response(-1, 0, 0, 0, Batch.EMPTY, 0, REVISION);

    /** Returns a response to a caller with another version of Braid: it can read the version of this one. */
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
            out.writeInt(revision);
        });
    }

    /**
     * Reads a response.
     *
     * @throws IncompatibleException if {@code bytes} come from another version of Braid
     */
    public static Response of(byte[] bytes) {
        return Frames.read(bytes, in -> new Response(
                in.readLong(), in.readLong(), in.readInt(), in.readLong(), Batch.read(in, Event::read),
                Frames.readAppendedInt(in, NOT_REPORTED), Frames.readAppendedInt(in, 0)));
    }
}
