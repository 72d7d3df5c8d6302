package dev.braid.test.cluster;

import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * An engine with two members on an unreliable network that delays, loses and duplicates messages. Only some faults are reported to the
 * sender.
 */
final class LossyEngine extends Engine {

    private static final int LONGEST_DELAY_MILLIS = 40;

    private final Random random;
    private final int faultPercentage;
    private final Map<String, TaskServer> servers = new HashMap<>();
    private int requests;
    private boolean isCut;

    LossyEngine(long seed, int faultPercentage) {
        this.random = new Random(seed);
        this.faultPercentage = faultPercentage;
        start("a");
        start("b");
    }

    /** Starts a member, replacing any existing member with the same name. */
    void start(String member) {
        servers.put(member, TaskServer.withoutSecret(
                MemberProfile.ofSlots(2), new ClassLoader(member, getClass().getClassLoader()) {}, null));
    }

    TaskServer server(String member) {
        return servers.get(member);
    }

    int requests() {
        return requests;
    }

    /** Drops all further requests and responses. */
    void cut() {
        isCut = true;
    }

    @Override
    protected List<String> members() {
        return List.copyOf(servers.keySet());
    }

    @Override
    protected CompletionStage<byte[]> send(String member, byte[] request) {
        requests++;
        var response = new CompletableFuture<byte[]>();
        if (isFault()) {
            // Report an error, although the request may still be delivered.
            deliver(() -> response.completeExceptionally(new IllegalStateException("connection reset")));
        }
        int copies = isCut ? 0 : isFault() ? random.nextInt(3) : 1;
        for (int i = 0; i < copies; i++) {
            deliver(() -> servers.get(member).answer(request).thenAccept(reply -> {
                if (!isFault()) {
                    deliver(() -> response.complete(reply));
                }
            }));
        }
        return response;
    }

    private boolean isFault() {
        return isCut || random.nextInt(100) < faultPercentage;
    }

    private void deliver(Runnable message) {
        Duration delay = Duration.ofMillis(random.nextInt(LONGEST_DELAY_MILLIS));
        BackgroundThread.startAfter(delay, message::run);
    }
}
