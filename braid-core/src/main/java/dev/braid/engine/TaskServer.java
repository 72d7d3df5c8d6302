package dev.braid.engine;

import dev.braid.internal.member.MemberNode;
import dev.braid.internal.wire.Event;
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
 * <p><b>Tasks are code.</b> Without a {@link ClusterSecret}, anyone who can send requests to a member can run code there.
 */
public final class TaskServer implements AutoCloseable {

    private final MemberNode member;
    private final RequestVerifier verifier;

    /**
     * Creates a server without a secret.
     *
     * @param slots the maximum number of tasks to run concurrently for each call
     * @param classes the class loader for task classes
     * @param filter a deserialization filter that applies in addition to the JVM's ({@code jdk.serialFilter}); null for none
     * @throws IllegalArgumentException if {@code slots} is less than 1
     */
    public TaskServer(int slots, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        this(profileOf(slots), classes, filter);
    }

    /** Like {@link #TaskServer(int, ClassLoader, ObjectInputFilter)}, for a member with tags or resources. */
    public TaskServer(MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        this(profile, classes, filter, null);
    }

    /**
     * Like {@link #TaskServer(MemberProfile, ClassLoader, ObjectInputFilter)}, for callers whose {@link Engine} has the same secret. Other
     * requests are rejected unread, and a warning is logged at most once a minute.
     *
     * @param secret authenticates all requests and responses; null for none
     */
    public TaskServer(
            MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter, @Nullable ClusterSecret secret) {
        this(new MemberNode(profile.slots(), offerOf(profile), classes, filter), secret);
    }

    private TaskServer(MemberNode member, @Nullable ClusterSecret secret) {
        this.member = member;
        this.verifier = new RequestVerifier(ClusterSecret.taskKey(secret), member::answer);
    }

    private static Event.Offer offerOf(MemberProfile profile) {
        return new Event.Offer(profile.tags(), profile.resources());
    }

    private static MemberProfile profileOf(int slots) {
        if (slots < 1) {
            throw new IllegalArgumentException("TaskServer(" + slots + ", …): a member must have at least 1 slot");
        }
        return MemberProfile.ofSlots(slots);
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
     * {@linkplain #close Closes} this server, if it is still open, and returns a replacement with the given settings. Unlike a newly
     * constructed server, the replacement treats the resources held by this server's cancelled tasks as in use until those tasks finish.
     * Does not block.
     *
     * @param secret the replacement's secret; null for none, even if this server has one
     */
    public TaskServer restart(
            MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter, @Nullable ClusterSecret secret) {
        return new TaskServer(member.restart(profile.slots(), offerOf(profile), classes, filter), secret);
    }

    /** Cancels all tasks without waiting for them. They are rerun on other members, if there are any. */
    @Override
    public void close() {
        member.close();
    }
}
