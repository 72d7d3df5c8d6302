package dev.braid.internal.wire;

import java.io.DataOutput;
import java.io.IOException;

/** An entry in an {@link Outbox}. The first byte of its encoding identifies its kind. */
public sealed interface Message permits Command, Event, Part {

    /** Returns the serialized user object in this message, which may be large; empty if there is none. */
    default Payload payload() {
        return Payload.EMPTY;
    }

    /** Returns a copy of this message with a different {@link #payload}. */
    default Message with(Payload payload) {
        return this;
    }

    /** Returns the approximate encoded size in bytes. */
    default long size() {
        return 32L + payload().size();
    }

    void write(DataOutput out) throws IOException;
}
