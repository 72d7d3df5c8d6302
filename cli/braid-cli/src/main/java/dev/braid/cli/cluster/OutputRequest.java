package dev.braid.cli.cluster;

import java.io.IOException;
import java.io.Serializable;

/** Asks a member to read or delete the output that it has stored for a process. Requests are idempotent. */
public sealed interface OutputRequest extends Serializable {

    /** Executes this request on the member and returns the response. */
    byte[] answer() throws IOException;

    /**
     * Reads a chunk of output, starting at {@code offset}.
     *
     * @param isError whether to read standard error instead of standard output
     */
    record Read(long output, boolean isError, long offset) implements OutputRequest {

        @Override
        public byte[] answer() throws IOException {
            return ProcessHost.current().read(output, isError, offset);
        }
    }

    /** Deletes the stored output. The response is empty. */
    record Delete(long output) implements OutputRequest {

        @Override
        public byte[] answer() {
            ProcessHost.current().delete(output);
            return new byte[0];
        }
    }
}
