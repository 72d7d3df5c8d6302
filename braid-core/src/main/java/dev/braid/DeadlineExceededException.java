package dev.braid;

import dev.braid.internal.context.DeadlineProgress;
import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.ExceptionAccess;
import dev.braid.internal.context.ExceptionAccess.DeadlineAccess;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Portable;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a deadline passes before the work is done. The message reports how many tasks had finished, which tasks were still running
 * (for how long, and in which method), and how many had not started. For a pipeline, the message reports how many elements had been read
 * and delivered, and what the stages were still running. Here is an example from {@code map}, with a policy that
 * {@linkplain FanOut#withTaskNames names its tasks}:
 *
 * <pre>{@code
 * crawl: deadline of 30 s passed with 412 of 500 tasks done; still running: crawl/17 (https://example.org/a, 12.4 s, in
 * java.net.Socket.read, called by com.acme.Page.load), crawl/203 (https://example.org/b, 3.1 s, in com.acme.Page.parse) and 6 more;
 * 80 not started
 * }</pre>
 */
public final class DeadlineExceededException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final long done;
    private final ArrayList<String> running;

    /** The number of tasks that had not started, or -1 if unknown. */
    private final long waiting;

    /** Identifies the deadline: all exceptions about the same deadline share this object. */
    private final transient Object deadline;

    /** The lazily built message, or null if the message is a plain string, for example after deserialization. */
    private final transient @Nullable DeferredMessage deferred;

    static {
        ExceptionAccess.DEADLINE_EXCEEDED.provide(new DeadlineAccess() {
            @Override
            public DeadlineExceededException create(DeadlineProgress progress, Object deadline) {
                return new DeadlineExceededException(progress, deadline);
            }

            @Override
            public Object deadlineOf(DeadlineExceededException exceeded) {
                return exceeded.deadline;
            }

            @Override
            public DeadlineExceededException copyOf(DeadlineExceededException cause) {
                return new DeadlineExceededException(cause, cause.deferred);
            }

            @Override
            public @Nullable DeferredMessage messageOf(DeadlineExceededException exceeded) {
                return exceeded.deferred;
            }
        });
    }

    /**
     * Creates an exception that reports no tasks, for uses such as test stubs. The exception is not associated with any Braid deadline, so
     * a task that throws it counts as failed.
     */
    public DeadlineExceededException(String message) {
        super(message);
        this.deferred = null;
        this.deadline = new Object();
        this.done = 0;
        this.running = new ArrayList<>();
        this.waiting = -1;
    }

    private DeadlineExceededException(DeadlineProgress progress, Object deadline) {
        super(null, null, true, false);
        this.deferred = progress.message();
        this.deadline = deadline;
        this.done = progress.done();
        this.running = new ArrayList<>(progress.running());
        this.waiting = progress.waiting().orElse(-1);
    }

    private DeadlineExceededException(DeadlineExceededException original, @Nullable DeferredMessage deferred) {
        super(deferred == null ? original.getMessage() : null);
        this.deferred = deferred;
        this.deadline = original.deadline;
        this.done = original.done;
        this.running = original.running;
        this.waiting = original.waiting;
    }

    @Override
    public @Nullable String getMessage() {
        return deferred == null ? super.getMessage() : deferred.text();
    }

    /** Returns the number of tasks that had finished at the deadline or, for a pipeline, the number of elements it had delivered. */
    public long done() {
        return done;
    }

    /** Returns the names of up to 16 tasks that were still running at the deadline, oldest first. A pipeline lists them stage by stage. */
    public List<String> running() {
        return List.copyOf(running);
    }

    /**
     * Returns the number of tasks that had not started at the deadline, or empty if the number is unknown. The number is unknown if the
     * input iterator or stream was not exhausted, or if the run is a pipeline. In a scope, only forks created before the deadline are
     * counted.
     */
    public OptionalLong waiting() {
        return waiting < 0 ? OptionalLong.empty() : OptionalLong.of(waiting);
    }

    @Serial
    private Object writeReplace() {
        Throwable portable = Portable.replace(this);
        return portable != this ? portable : Exceptions.withDetailsOf(this, new DeadlineExceededException(this, null));
    }
}
