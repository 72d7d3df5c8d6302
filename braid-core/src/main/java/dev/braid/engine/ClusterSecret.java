package dev.braid.engine;

import dev.braid.EngineException;
import dev.braid.internal.wire.MessageKey;
import dev.braid.internal.wire.RequestSigner;
import dev.braid.internal.wire.RequestVerifier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The secret that the callers and members of a cluster share. Each request and response is authenticated with HMAC-SHA256 before any of
 * its content is deserialized. A replayed request never starts a task again. Messages are <b>not encrypted</b>. Immutable.
 *
 * <p>A secret must be 32 to 4,096 bytes long and must be random, because anyone who sees a message can test guesses offline. Use {@link
 * #generateText} or {@code openssl rand -hex 32}. If the secret is text, Braid ignores any byte order mark, surrounding whitespace and
 * differences in line endings.
 */
public final class ClusterSecret {

    private static final int MIN_BYTES = 32;
    private static final int MAX_BYTES = 4096;

    private final byte[] bytes;
    private final String description;

    private ClusterSecret(byte[] content, String description) {
        this.bytes = normalize(content);
        this.description = description;
        if (content.length > MAX_BYTES || bytes.length < MIN_BYTES) {
            String problem = content.length > MAX_BYTES ? "too long" : bytes.length == 0 ? "empty" : "too short";
            throw new IllegalArgumentException(description + " is " + problem + ": a secret must have " + MIN_BYTES + " to " + MAX_BYTES
                    + " bytes; generate one, for example with: openssl rand -hex 32");
        }
    }

    /**
     * Creates a secret from {@code text}. This is equivalent to reading a file that contains the same text.
     *
     * @throws IllegalArgumentException if the secret is too short or too long
     */
    public static ClusterSecret of(String text) {
        return of(Objects.requireNonNull(text, "text").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Creates a secret from {@code content}, which may be text or binary. This is equivalent to reading a file with the same content.
     *
     * @throws IllegalArgumentException if the secret is too short or too long
     */
    public static ClusterSecret of(byte[] content) {
        return new ClusterSecret(Objects.requireNonNull(content, "content"), "the configured cluster secret");
    }

    /**
     * Like {@link #of(byte[])}, but also records the secret's origin for error messages.
     *
     * @param source a file name, a property name or the like; completes the phrase "the cluster secret in"
     */
    public static ClusterSecret of(byte[] content, String source) {
        return new ClusterSecret(Objects.requireNonNull(content, "content"), describe(Objects.requireNonNull(source, "source")));
    }

    /**
     * Reads a secret from a file. The file is read only once, and its permissions are not checked.
     *
     * @throws IOException if the file cannot be read, or the secret is too short or too long; the message includes the path
     */
    public static ClusterSecret read(Path file) throws IOException {
        String description = describe(file.toAbsolutePath().toString());
        try (InputStream in = Files.newInputStream(file)) {
            return new ClusterSecret(in.readNBytes(MAX_BYTES + 1), description);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IOException e) {
            String reason = switch (e) {
                case NoSuchFileException _ -> "no such file; copy it from a member, or correct the path";
                case AccessDeniedException _ -> "permission denied; make the file readable by this user";
                default -> e.getMessage();
            };
            throw new IOException("cannot read " + description + ": " + reason, e);
        }
    }

    /**
     * Generates a new secret and returns it as text: 256 random bits in hexadecimal. Store the text in a file or pass it to
     * {@link #of(String)}.
     */
    public static String generateText() {
        byte[] random = new byte[MIN_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** Returns 32 hexadecimal digits derived from this secret and {@code purpose}. The secret cannot be recovered from them. */
    public String deriveName(String purpose) {
        return HexFormat.of().formatHex(MessageKey.derive(bytes, "name " + Objects.requireNonNull(purpose, "purpose")), 0, 16);
    }

    /**
     * Returns a function that authenticates an engine's custom messages on the caller. Task messages do not need this method. The member
     * must respond through {@link #verifying} with the same {@code purpose}. Reuse the returned function, because its first request to each
     * member takes an extra round trip. The function is thread-safe and blocks only if {@code send} does.
     *
     * @param send sends a request to the named member, and returns the reply
     * @return a function like {@code send}. The stage that it returns fails with an {@link EngineException} if the member does not have
     *     this secret. The exception's message is worded to follow the member's name
     */
    public BiFunction<String, byte[], CompletionStage<byte[]>> signing(
            String purpose, BiFunction<String, byte[], CompletionStage<byte[]>> send) {
        return new RequestSigner(engineKey(purpose), Objects.requireNonNull(send, "send"), _ -> false)::send;
    }

    /**
     * Returns a function that a member uses to authenticate messages sent through {@link #signing}. Create one function for each member,
     * and reuse it. The function passes a request to {@code handler} only if the request was signed for that member, and logs rejected
     * requests at most once a minute. It is thread-safe and blocks only if {@code handler} does.
     *
     * @param handler must be idempotent, because requests may be repeated. Its responses are signed; its exceptions propagate unsigned
     */
    public Function<byte[], CompletionStage<byte[]>> verifying(String purpose, Function<byte[], CompletionStage<byte[]>> handler) {
        return new RequestVerifier(engineKey(purpose), Objects.requireNonNull(handler, "handler"))::answer;
    }

    static @Nullable MessageKey taskKey(@Nullable ClusterSecret secret) {
        return secret == null ? null : new MessageKey(secret.bytes, "tasks", secret.description);
    }

    private MessageKey engineKey(String purpose) {
        return new MessageKey(bytes, "engine " + Objects.requireNonNull(purpose, "purpose"), description);
    }

    private static String describe(String source) {
        return "the cluster secret in " + source;
    }

    private static byte[] normalize(byte[] content) {
        int mark = content.length < 2 ? 0 : ByteBuffer.wrap(content).getChar();
        Charset charset = mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8; // PowerShell writes UTF-16
        try {
            String text = charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
            return text.replace("\uFEFF", "").replace("\r\n", "\n").strip().getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            return content.clone(); // binary content is used unchanged
        }
    }

    /** Returns whether {@code other} is the same secret, wherever it came from. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterSecret secret && MessageDigest.isEqual(bytes, secret.bytes);
    }

    @Override
    public int hashCode() {
        return deriveName("hashCode").hashCode();
    }

    /** Returns a phrase for messages, such as "the cluster secret in /run/secrets/braid". It never contains the secret. */
    @Override
    public String toString() {
        return description;
    }
}
