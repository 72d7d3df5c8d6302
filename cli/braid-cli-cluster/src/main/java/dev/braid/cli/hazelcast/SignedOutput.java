package dev.braid.cli.hazelcast;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.braid.EngineException;
import dev.braid.cli.cluster.OutputRequest;
import dev.braid.engine.ClusterSecret;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Authenticates output requests and their responses. A request is valid for a single member, and only until that member restarts. A
 * response is valid only for its request. Errors are encoded in the response, because an exception would not be signed.
 */
final class SignedOutput {

    private static final String PURPOSE = "output";

    private static final byte READ_OUT = 0;
    private static final byte READ_ERR = 1;
    private static final byte DELETE = 2;

    private static final byte SUCCESS = 0;
    private static final byte FAILURE = 1;

    private SignedOutput() {}

    /** Sends a message to a member and blocks until the response arrives. */
    interface Transport<M> {

        byte[] send(String member, M message) throws IOException;
    }

    /** Answers an authenticated request. */
    interface Handler {

        byte[] answer(OutputRequest request) throws IOException;
    }

    /** Signs requests and verifies responses on the caller. Thread-safe. */
    static final class Client implements Transport<OutputRequest> {

        private final BiFunction<String, byte[], CompletionStage<byte[]>> signer;

        Client(ClusterSecret secret, Transport<byte[]> transport) {
            signer = secret.signing(PURPOSE, (member, message) -> {
                try {
                    return CompletableFuture.completedFuture(transport.send(member, message));
                } catch (IOException e) {
                    return CompletableFuture.failedFuture(e);
                }
            });
        }

        @Override
        public byte[] send(String member, OutputRequest request) throws IOException {
            byte[] response;
            try {
                response = signer.apply(member, encode(request)).toCompletableFuture().join();
            } catch (CompletionException e) {
                Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                throw new IOException((cause instanceof EngineException ? "the member " : "") + cause.getMessage(), e);
            }
            byte[] body = Arrays.copyOfRange(response, 1, response.length);
            if (response[0] == FAILURE) {
                throw new IOException(new String(body, UTF_8));
            }
            return body;
        }
    }

    /** Verifies requests and signs responses on the member. Thread-safe. */
    static final class Server {

        private final Function<byte[], CompletionStage<byte[]>> verifier;

        Server(ClusterSecret secret, Handler handler) {
            verifier = secret.verifying(PURPOSE, request -> CompletableFuture.completedFuture(respond(request, handler)));
        }

        byte[] answer(byte[] message) {
            return verifier.apply(message).toCompletableFuture().join();
        }
    }

    private static byte[] encode(OutputRequest request) {
        ByteBuffer bytes = ByteBuffer.allocate(1 + 2 * Long.BYTES);
        switch (request) {
            case OutputRequest.Read read -> bytes.put(read.isError() ? READ_ERR : READ_OUT).putLong(read.output()).putLong(read.offset());
            case OutputRequest.Delete delete -> bytes.put(DELETE).putLong(delete.output());
        }
        return bytes.array();
    }

    private static byte[] respond(byte[] request, Handler handler) {
        try {
            return response(SUCCESS, handler.answer(decode(ByteBuffer.wrap(request))));
        } catch (IOException e) {
            return response(FAILURE, String.valueOf(e.getMessage()).getBytes(UTF_8));
        }
    }

    private static OutputRequest decode(ByteBuffer bytes) throws IOException {
        byte kind = bytes.get();
        return switch (kind) {
            case READ_OUT, READ_ERR -> new OutputRequest.Read(bytes.getLong(), kind == READ_ERR, bytes.getLong());
            case DELETE -> new OutputRequest.Delete(bytes.getLong());
            default -> throw new IOException("unknown request kind " + kind);
        };
    }

    private static byte[] response(byte status, byte[] body) {
        return ByteBuffer.allocate(1 + body.length).put(status).put(body).array();
    }
}
