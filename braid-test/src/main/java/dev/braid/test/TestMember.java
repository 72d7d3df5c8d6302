package dev.braid.test;

import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.internal.host.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member of a {@link TestCluster}. Each message is delivered on its own thread, so messages may be reordered. */
final class TestMember {

    private final Host host = Host.ofCaller();
    private final TaskServer server;

    // Both guarded by this.
    private boolean dead;
    private @Nullable List<Runnable> heldBack; // the deliveries queued while the member is hung, or null if it is not hung

    TestMember(MemberProfile profile, @Nullable ClusterSecret secret) {
        ClassLoader classes = Thread.currentThread().getContextClassLoader();
        this.server = secret == null ? TaskServer.withoutSecret(profile, classes, null) : new TaskServer(profile, classes, null, secret);
    }

    void receive(byte[] request, Consumer<byte[]> respond) {
        deliver(host, () -> server.answer(request).whenComplete((response, _) -> respond.accept(response)));
    }

    /** Delivers a message to or from this member on a new thread of the {@code receiver} host. */
    void deliver(Host receiver, Runnable message) {
        synchronized (this) {
            if (dead) {
                return;
            }
            if (heldBack != null) {
                heldBack.add(() -> deliver(receiver, message));
                return;
            }
        }
        receiver.threads("cluster").newThread(message).start();
    }

    void drain(Duration timeout) throws InterruptedException {
        server.drain(timeout);
    }

    void die() {
        synchronized (this) {
            dead = true;
        }
        host.threads("cluster").newThread(server::close).start();
    }

    synchronized void hang() {
        heldBack = heldBack == null ? new ArrayList<>() : heldBack;
    }

    void resume() {
        List<Runnable> all;
        synchronized (this) {
            all = heldBack == null ? List.of() : heldBack;
            heldBack = null;
        }
        all.forEach(Runnable::run);
    }
}
