package dev.braid.internal.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and verifies the messages between a {@link RequestSigner} and a {@link RequestVerifier} with HMAC-SHA256. Immutable.
 *
 * <pre>
 * REQUEST   server nonce, request nonce, body   HMAC(32 zero bytes, message)
 * RESPONSE  body                                HMAC(the request's tag, message)
 * CHALLENGE server nonce                        HMAC(the request's tag, message)
 * </pre>
 *
 * <p>The first byte is signed too, so a message cannot be reflected back to its sender. The request nonce makes each tag unique, so a
 * reply is valid for only one request.
 *
 * <p>Each server picks a random nonce when it starts, and answers with a challenge if a request contains any other server nonce. The caller
 * then signs the request again. Session tokens alone would not stop replays, because the first request of a session has no token. Replaying
 * that request to another member could replace a live session and make the session's tasks run again. A replay to the same server is just a
 * duplicate message, which sessions tolerate. The server therefore keeps no state per caller and needs no clock.
 */
public final class MessageKey {

    // The possible first bytes of a message. Frames.VERSION must stay below these values, so that peers without authentication reject such
    // messages as coming from another protocol version.
    static final byte REQUEST = 120;
    static final byte RESPONSE = 121;
    static final byte CHALLENGE = 122;
    static final byte REFUSED = 123; // unsigned, because the peers share no key
    static final byte OUT_OF_MEMORY = 124; // unsigned, because signing needs memory

    private static final String ALGORITHM = "HmacSHA256";
    private static final int TAG_BYTES = 32;
    private static final int NONCE_BYTES = 16;
    private static final int REQUEST_HEADER_BYTES = 1 + 2 * NONCE_BYTES;
    private static final byte[] NO_TAG = new byte[TAG_BYTES];

    private final byte[] key;
    private final String description;

    /**
     * Derives the key for one purpose from a secret.
     *
     * @param description identifies the secret in error messages
     */
    public MessageKey(byte[] secret, String purpose, String description) {
        this.key = derive(secret, "key " + purpose);
        this.description = description;
    }

    /** Derives 32 bytes from a secret and a label. The result reveals neither the secret nor the bytes derived for any other label. */
    public static byte[] derive(byte[] secret, String label) {
        return newMac(secret).doFinal(("dev.braid " + label).getBytes(StandardCharsets.UTF_8));
    }

    byte[] signRequest(UUID serverNonce, byte[] body) {
        ByteBuffer message = ByteBuffer.allocate(REQUEST_HEADER_BYTES + body.length + TAG_BYTES);
        return sign(NO_TAG, message.put(REQUEST).put(bytesOf(serverNonce)).put(bytesOf(newNonce())).put(body));
    }

    byte[] signResponse(byte[] requestTag, byte[] body) {
        return sign(requestTag, ByteBuffer.allocate(1 + body.length + TAG_BYTES).put(RESPONSE).put(body));
    }

    byte[] signChallenge(byte[] requestTag, UUID serverNonce) {
        return sign(requestTag, ByteBuffer.allocate(1 + NONCE_BYTES + TAG_BYTES).put(CHALLENGE).put(bytesOf(serverNonce)));
    }

    boolean isAuthenticRequest(byte[] message) {
        return hasKind(message, REQUEST) && verify(NO_TAG, message, REQUEST_HEADER_BYTES);
    }

    boolean isAuthenticResponse(byte[] requestTag, byte[] message) {
        return hasKind(message, RESPONSE) && verify(requestTag, message, 1);
    }

    boolean isAuthenticChallenge(byte[] requestTag, byte[] message) {
        return hasKind(message, CHALLENGE) && verify(requestTag, message, 1 + NONCE_BYTES);
    }

    /**
     * Returns a nonce from {@code SecureRandom}, because the host's random generator is predictable. Nonces affect nothing that a seeded
     * test needs to reproduce.
     */
    static UUID newNonce() {
        return UUID.randomUUID();
    }

    static boolean hasKind(byte[] message, byte kind) {
        return message.length > 0 && message[0] == kind;
    }

    static UUID serverNonceOf(byte[] message) {
        ByteBuffer nonce = ByteBuffer.wrap(message, 1, NONCE_BYTES);
        return new UUID(nonce.getLong(), nonce.getLong());
    }

    static byte[] bodyOf(byte[] message) {
        return Arrays.copyOfRange(message, hasKind(message, REQUEST) ? REQUEST_HEADER_BYTES : 1, message.length - TAG_BYTES);
    }

    static byte[] tagOf(byte[] message) {
        return Arrays.copyOfRange(message, message.length - TAG_BYTES, message.length);
    }

    private static byte[] bytesOf(UUID nonce) {
        return ByteBuffer.allocate(NONCE_BYTES).putLong(nonce.getMostSignificantBits()).putLong(nonce.getLeastSignificantBits()).array();
    }

    @SuppressWarnings("ByteBufferBackingArray") // all callers allocate the buffer
    private byte[] sign(byte[] requestTag, ByteBuffer message) {
        return message.put(computeTag(requestTag, message.array())).array();
    }

    private boolean verify(byte[] requestTag, byte[] message, int headerBytes) {
        return message.length >= headerBytes + TAG_BYTES && MessageDigest.isEqual(computeTag(requestTag, message), tagOf(message));
    }

    private byte[] computeTag(byte[] requestTag, byte[] message) {
        Mac mac = newMac(key);
        mac.update(requestTag);
        mac.update(message, 0, message.length - TAG_BYTES);
        return mac.doFinal();
    }

    private static Mac newMac(byte[] key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a cluster secret needs " + ALGORITHM + "; check this JVM's security providers", e);
        }
    }

    @Override
    public String toString() {
        return description;
    }
}
