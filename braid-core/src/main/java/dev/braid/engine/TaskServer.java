package dev.braid.engine;

import dev.braid.internal.member.MemberNode;
import dev.braid.internal.wire.Event;
import java.io.ObjectInputFilter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks that callers send to this member of a cluster. Made by the module of an {@link Engine}; applications do not need it.
 * Thread-safe.
 *
 * <p><b>Tasks are code.</b> Whoever can send requests to a member can run code there. An engine must accept requests from trusted callers
 * only.
 */
public final class TaskServer implements AutoCloseable {

    private final MemberNode member;

    /**
     * Creates a server.
     *
     * @param slots how many tasks of one run it runs at once
     * @param classes finds the classes of tasks
     * @param filter decides which classes are deserialised; null for the filter of the JVM, if it has one
     * @throws IllegalArgumentException if {@code slots} is less than 1
     */
    public TaskServer(int slots, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        this(profileOf(slots), classes, filter);
    }

    /** Like {@link #TaskServer(int, ClassLoader, ObjectInputFilter)}, for a member with tags or resources. */
    public TaskServer(MemberProfile profile, @Nullable ClassLoader classes, @Nullable ObjectInputFilter filter) {
        this.member = new MemberNode(profile.slots(), new Event.Offer(profile.tags(), profile.resources()), classes, filter);
    }

    private static MemberProfile profileOf(int slots) {
        if (slots < 1) {
            throw new IllegalArgumentException("TaskServer(" + slots + ", …): a member must have at least 1 slot");
        }
        return MemberProfile.ofSlots(slots);
    }

    /**
     * Answers a request, within about 100 ms. Does not block. The stage never fails, so an engine that repeats failed messages does not run
     * tasks again.
     */
    public CompletionStage<byte[]> answer(byte[] request) {
        return member.answer(Objects.requireNonNull(request, "request"));
    }

    /**
     * Takes no more tasks, and waits until those that run have ended, at most for {@code timeout}. Tasks that have not begun run elsewhere.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void drain(Duration timeout) throws InterruptedException {
        member.drain(timeout);
    }

    /** Cancels all tasks. They run elsewhere if the cluster has another member. Does not block. */
    @Override
    public void close() {
        member.close();
    }
}
