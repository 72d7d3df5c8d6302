package dev.braid.cli.cluster;

import java.io.IOException;
import java.io.Serializable;

/** Asks a member for a part of the output that it has stored for a process. May be repeated. */
public sealed interface OutputRequest extends Serializable {

    /** Answers at the member. */
    byte[] answer() throws IOException;

    /**
     * Returns the next bytes from {@code offset} on.
     *
     * @param isError whether standard error is asked for, not standard output
     */
    record Read(long output, boolean isError, long offset) implements OutputRequest {

        @Override
        public byte[] answer() throws IOException {
            return ProcessHost.current().read(output, isError, offset);
        }
    }

    /** Deletes the output of the process. Returns nothing. */
    record Delete(long output) implements OutputRequest {

        @Override
        public byte[] answer() {
            ProcessHost.current().delete(output);
            return new byte[0];
        }
    }
}
