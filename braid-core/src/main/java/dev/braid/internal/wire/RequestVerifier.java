package dev.braid.internal.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import java.lang.System.Logger.Level;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The member's side of authentication: verifies requests and signs their replies. {@link MessageKey} describes the protocol. Thread-safe.
 */
public final class RequestVerifier {

    private static final long LOG_INTERVAL_NANOS = 60_000_000_000L;

    private final Host host = CurrentContext.host();
    private final Function<byte[], CompletionStage<byte[]>> handler;
    private final @Nullable ServerIdentity identity;

    /** Allocated in advance, because it is needed when the heap is full. */
    private final byte[] outOfMemory = {MessageKey.OUT_OF_MEMORY};

    @GuardedBy("this")
    private long nextLogTime = host.nanoTime();

    @GuardedBy("this")
    private long unlogged;

    private record ServerIdentity(MessageKey key, UUID nonce) {}

    /**
     * Creates a verifier with a new nonce.
     *
     * @param key null to accept only unsigned requests
     */
    public RequestVerifier(@Nullable MessageKey key, Function<byte[], CompletionStage<byte[]>> handler) {
        this.identity = key == null ? null : new ServerIdentity(key, MessageKey.newNonce());
        this.handler = handler;
    }

    /** Passes acceptable requests to the handler, and refuses all others. Fails only if the handler fails. */
    public CompletionStage<byte[]> answer(byte[] request) {
        if (identity == null && !MessageKey.hasKind(request, MessageKey.REQUEST)) {
            return handler.apply(request);
        }
        try {
            if (identity == null) {
                logRefusal("the caller uses a cluster secret, but this member has none; restart the member with that secret");
                return CompletableFuture.completedFuture(Response.ofOtherVersion());
            }
            return verify(identity.key, identity.nonce, request);
        } catch (OutOfMemoryError e) {
            return CompletableFuture.completedFuture(outOfMemory);
        }
    }

    private CompletionStage<byte[]> verify(MessageKey key, UUID nonce, byte[] request) {
        if (!key.isAuthenticRequest(request)) {
            String problem = MessageKey.hasKind(request, MessageKey.REQUEST) ? "a different" : "no";
            logRefusal("the caller has " + problem + " secret, and this member requires " + key);
            return CompletableFuture.completedFuture(new byte[] {MessageKey.REFUSED});
        }
        byte[] tag = MessageKey.tagOf(request);
        if (!MessageKey.serverNonceOf(request).equals(nonce)) {
            return CompletableFuture.completedFuture(key.signChallenge(tag, nonce));
        }
        return handler.apply(MessageKey.bodyOf(request)).thenApply(response -> {
            try {
                return key.signResponse(tag, response);
            } catch (OutOfMemoryError e) {
                return outOfMemory;
            }
        });
    }

    private void logRefusal(String reason) {
        long others;
        synchronized (this) {
            long now = host.nanoTime();
            if (now - nextLogTime < 0) {
                unlogged++;
                return;
            }
            nextLogTime = now + LOG_INTERVAL_NANOS;
            others = unlogged;
            unlogged = 0;
        }
        String count = others == 0 ? "" : "; " + others + " more since the last warning";
        BraidLog.log(Level.WARNING, "rejected a request: " + reason + " (logged at most once a minute" + count + ")", null);
    }
}
