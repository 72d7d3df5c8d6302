package dev.braid.test.cluster;

import dev.braid.engine.Engine;
import dev.braid.engine.TaskServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Two members behind a bad network, which delays, loses and repeats messages, and says so in some cases only. */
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

    /** Starts a member, in place of an earlier one with that name. */
    void start(String member) {
        servers.put(member, new TaskServer(2, new ClassLoader(member, getClass().getClassLoader()) {}, null));
    }

    TaskServer server(String member) {
        return servers.get(member);
    }

    int requests() {
        return requests;
    }

    /** From now on no message arrives. */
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
            deliver(() -> response.completeExceptionally(new IllegalStateException("connection reset"))); // the request may arrive all the same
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
