package dev.braid.internal.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.EngineException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The caller's side of authentication: signs requests and verifies their replies. {@link MessageKey} describes the protocol. Thread-safe.
 */
public final class RequestSigner {

    /** Bounds the memory used for the nonces of members that have left. Evicting a live member's nonce costs one round trip. */
    private static final int MAX_MEMBERS = 16_384;

    /**
     * The maximum number of times that a request is sent. The first send may be challenged, and so may the second if the member has just
     * restarted. The third then gets the response.
     */
    private static final int MAX_SENDS = 3;

    private static final UUID UNKNOWN = new UUID(0, 0);

    private final @Nullable MessageKey key;
    private final BiFunction<String, byte[], CompletionStage<byte[]>> transport;
    private final Predicate<String> isMember;

    @GuardedBy("this")
    private final SequencedMap<String, UUID> serverNonces = new LinkedHashMap<>();

    /**
     * Creates a signer.
     *
     * @param key null to send requests unsigned; the signer then only turns refusals into descriptive exceptions
     * @param isMember tells whether a name is known to belong to a current member
     */
    public RequestSigner(
            @Nullable MessageKey key, BiFunction<String, byte[], CompletionStage<byte[]>> transport, Predicate<String> isMember) {
        this.key = key;
        this.transport = transport;
        this.isMember = isMember;
    }

    /** Sends a request. The stage fails with an {@link EngineException} if the caller and the member do not have the same secret. */
    public CompletionStage<byte[]> send(String member, byte[] body) {
        return key == null
                ? transmit(member, body).thenApply(RequestSigner::requireAccepted)
                : sendSigned(key, member, serverNonce(member), body, MAX_SENDS);
    }

    private CompletionStage<byte[]> transmit(String member, byte[] request) {
        return Objects.requireNonNull(transport.apply(member, request), "the engine's response");
    }

    private static byte[] requireAccepted(byte[] reply) {
        if (MessageKey.hasKind(reply, MessageKey.REFUSED)) {
            throw new EngineException("requires a cluster secret, but this caller has none; give the caller the member's secret");
        }
        return reply;
    }

    private CompletionStage<byte[]> sendSigned(MessageKey key, String member, UUID serverNonce, byte[] body, int sendsLeft) {
        if (sendsLeft == 0) {
            throw new IllegalStateException("the member " + member + " restarted repeatedly during one request");
        }
        byte[] request = key.signRequest(serverNonce, body);
        byte[] tag = MessageKey.tagOf(request);
        return transmit(member, request).thenCompose(reply -> {
            if (key.isAuthenticResponse(tag, reply)) {
                return CompletableFuture.completedFuture(MessageKey.bodyOf(reply));
            }
            if (key.isAuthenticChallenge(tag, reply)) {
                UUID newNonce = MessageKey.serverNonceOf(reply);
                adopt(member, newNonce);
                return sendSigned(key, member, newNonce, body, sendsLeft - 1);
            }
            if (MessageKey.hasKind(reply, MessageKey.OUT_OF_MEMORY)) {
                throw new IllegalStateException("the member " + member + " is out of memory");
            }
            // Anyone can forge a refusal, so a single refusal does not disqualify a member that has already proved knowledge of the secret.
            if (sendsLeft > 1 && !serverNonce.equals(UNKNOWN)) {
                return sendSigned(key, member, serverNonce, body, sendsLeft - 1);
            }
            throw new EngineException(explain(key, reply));
        });
    }

    private synchronized UUID serverNonce(String member) {
        return serverNonces.getOrDefault(member, UNKNOWN);
    }

    /**
     * Stores a member's nonce, or throws if the nonce belongs to another member. In that case the request was misrouted, and signing it for
     * the wrong member could terminate a live session.
     */
    private void adopt(String member, UUID serverNonce) {
        for (String other : membersWith(serverNonce)) {
            if (!other.equals(member) && isMember.test(other)) {
                throw new IllegalStateException("a request for the member " + member + " was answered by " + other);
            }
        }
        synchronized (this) {
            serverNonces.putLast(member, serverNonce);
            if (serverNonces.size() > MAX_MEMBERS) {
                serverNonces.pollFirstEntry();
            }
        }
    }

    private synchronized List<String> membersWith(UUID serverNonce) {
        return serverNonces.entrySet().stream().filter(entry -> entry.getValue().equals(serverNonce)).map(Map.Entry::getKey).toList();
    }

    private static String explain(MessageKey key, byte[] reply) {
        if (MessageKey.hasKind(reply, MessageKey.REFUSED)) {
            return "rejected " + key + "; use the same secret everywhere, and restart members after changing it";
        }
        return reply.length == 1 // see Response.ofOtherVersion
                ? (reply[0] == Frames.VERSION ? "has no cluster secret; restart it with " + key : Frames.describeMismatch(reply[0]))
                : "sent a reply that failed authentication with " + key + "; check what else answers at its address";
    }
}
