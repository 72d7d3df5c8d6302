package dev.braid.engine;

import dev.braid.internal.member.MemberNode;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.MessageKey;
import dev.braid.internal.wire.RequestVerifier;
import java.io.ObjectInputFilter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks that callers send to a cluster member. This thread-safe class is for {@link Engine} implementations; applications do not
 * need it.
 *
 * <p>Tasks are code, so a server requires a {@link ClusterSecret}, unless it is created by {@link #withoutSecret}.
 */
public final class TaskServer implements AutoCloseable {

    private final MemberNode member;
    private final @Nullable MessageKey key;
    private final RequestVerifier verifier;

    /**
     * Creates a server for callers whose {@link Engine} has the same secret. Other requests are rejected unread, and a warning is logged at
     * most once a minute.
     *
     * @param classes the class loader for task classes
     * @param filter a deserialization filter that applies in addition to the JVM's ({@code jdk.serialFilter}); null for none
     * @param secret authenticates all requests and responses
     */
    public TaskServer(MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter, ClusterSecret secret) {
        Objects.requireNonNull(secret, "the secret is null; pass a ClusterSecret, or use TaskServer.withoutSecret to run anyone's tasks");
        this(newMember(profile, classes, filter), ClusterSecret.taskKey(secret));
    }

    private TaskServer(MemberNode member, @Nullable MessageKey key) {
        this.member = member;
        this.key = key;
        this.verifier = new RequestVerifier(key, member::answer);
    }

    /**
     * Like the constructor, for callers whose {@link Engine} has no secret. <b>Anyone who can send requests to this server can run code in
     * its process,</b> so use it only if the engine's transport authenticates them.
     */
    public static TaskServer withoutSecret(MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        return new TaskServer(newMember(profile, classes, filter), null);
    }

    private static MemberNode newMember(MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        return new MemberNode(profile.slots(), offerOf(profile), classes, filter);
    }

    private static Event.Offer offerOf(MemberProfile profile) {
        return new Event.Offer(profile.tags(), profile.resources());
    }

    /**
     * Handles a request without blocking. The returned stage completes with the response within about 100 ms. The stage never fails, so an
     * engine that resends failed messages does not cause tasks to run again.
     */
    public CompletionStage<byte[]> answer(byte[] request) {
        return verifier.answer(Objects.requireNonNull(request, "request"));
    }

    /**
     * Stops accepting tasks and waits up to {@code timeout} for the running ones to finish. Tasks that have not started are moved to other
     * members. Use {@link #restart} to accept tasks again.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void drain(Duration timeout) throws InterruptedException {
        member.drain(timeout);
    }

    /**
     * {@linkplain #close Closes} this server, if it is still open, and returns a replacement with the given settings and the same secret.
     * Unlike a newly constructed server, the replacement treats the resources held by this server's cancelled tasks as in use until those
     * tasks finish. Does not block.
     */
    public TaskServer restart(MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        return new TaskServer(member.restart(profile.slots(), offerOf(profile), classes, filter), key);
    }

    /** Cancels all tasks without waiting for them. They are rerun on other members, if there are any. */
    @Override
    public void close() {
        member.close();
    }
}
