package dev.braid.internal.context;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOutException;
import dev.braid.TaskTimeoutException;
import java.time.Duration;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Gives Braid's packages access to non-public members of the public exceptions, such as constructors and deadline identities. */
public final class ExceptionAccess {

    public static final InternalAccess<DeadlineAccess> DEADLINE_EXCEEDED = new InternalAccess<>(DeadlineExceededException.class);

    /** Creates a {@link FanOutException} from a message and a cause. */
    public static final InternalAccess<BiFunction<String, Throwable, FanOutException>> FAN_OUT =
            new InternalAccess<>(FanOutException.class);

    public static final InternalAccess<TimeoutAccess> TASK_TIMEOUT = new InternalAccess<>(TaskTimeoutException.class);

    private ExceptionAccess() {}

    /** The hidden members of {@link DeadlineExceededException}. */
    public interface DeadlineAccess {

        /** Creates a cancellation cause without a stack trace. {@code deadline} is a token that identifies the deadline. */
        DeadlineExceededException create(DeadlineProgress progress, Object deadline);

        /** Returns a copy with the stack trace of the calling thread. */
        DeadlineExceededException copyOf(DeadlineExceededException cause);

        /** Returns the object that identifies the exception's deadline. */
        Object deadlineOf(DeadlineExceededException exceeded);

        @Nullable DeferredMessage messageOf(DeadlineExceededException exceeded);
    }

    /** The hidden members of {@link TaskTimeoutException}. */
    public interface TimeoutAccess {

        TaskTimeoutException create(DeferredMessage message, Duration timeout);

        @Nullable DeferredMessage messageOf(TaskTimeoutException timeout);

        @Nullable Throwable originalFailureOf(TaskTimeoutException timeout);

        void setOriginalFailure(TaskTimeoutException timeout, Throwable failure);
    }
}
