package dev.braid.internal.wire;

import java.io.DataOutput;
import java.io.IOException;

/** An entry of an {@link Outbox}. Its bytes begin with one for its kind. */
public sealed interface Message permits Command, Event, Part {

    /** Returns the user's object that may be large; empty if there is none. */
    default Payload payload() {
        return Payload.EMPTY;
    }

    /** Returns this message with another {@link #payload}. */
    default Message with(Payload payload) {
        return this;
    }

    /** Returns about how many bytes it takes. */
    default long size() {
        return 32L + payload().size();
    }

    void write(DataOutput out) throws IOException;
}
