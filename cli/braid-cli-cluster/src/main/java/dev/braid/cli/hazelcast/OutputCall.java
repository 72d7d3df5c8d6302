package dev.braid.cli.hazelcast;

import dev.braid.cli.cluster.OutputRequest;
import java.io.IOException;
import java.io.Serializable;
import java.util.concurrent.Callable;

/** Carries a request to a member without a secret. A member with one refuses to deserialize this; see {@link SignedOutputCall}. */
record OutputCall(OutputRequest request) implements Callable<byte[]>, Serializable {

    @Override
    public byte[] call() {
        try {
            return request.answer();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage()); // Hazelcast takes an IOException for a broken connection, and repeats the request
        }
    }
}
