package dev.braid.cli.hazelcast;

import dev.braid.cli.cluster.OutputRequest;
import java.io.IOException;
import java.io.Serializable;
import java.util.concurrent.Callable;

/** Carries an unsigned output request. A member that has a secret rejects this class and requires {@link SignedOutputCall}. */
record OutputCall(OutputRequest request) implements Callable<byte[]>, Serializable {

    @Override
    public byte[] call() {
        try {
            return request.answer();
        } catch (IOException e) {
            // Hazelcast would mistake an IOException for a broken connection and retry the request.
            throw new IllegalStateException(e.getMessage());
        }
    }
}
