package dev.braid.spring;

import dev.braid.internal.propagation.CopyingPropagator;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.AbstractRequestAttributes;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.request.async.CallableProcessingInterceptor;

/**
 * Propagates the caller's request attributes to tasks, except to tasks that may outlive the request.
 *
 * <p>Spring MVC never completes the attributes that it binds for a returned {@code Callable} or {@code StreamingResponseBody}, so request
 * beans created there are never destroyed. As an interceptor, this class completes them if the callable has started a run.
 */
final class RequestPropagator implements CopyingPropagator, CallableProcessingInterceptor {

    /** Whether the {@code Callable} on this thread has started a run. Unset if the thread is not running a {@code Callable}. */
    private static final ThreadLocal<Boolean> STARTED_RUN = new ThreadLocal<>();

    @Override
    public Snapshot capture() {
        if (STARTED_RUN.get() != null) {
            STARTED_RUN.set(true);
        }
        RequestAttributes callers = RequestContextHolder.getRequestAttributes();
        RequestAttributes shared = callers instanceof ServletRequestAttributes servlet ? SharedRequestAttributes.of(servlet) : callers;
        return () -> {
            RequestAttributes before = swap(shared);
            return () -> swap(before);
        };
    }

    /** Writes only if the attributes differ, because that costs several times as much as reading them. */
    private static @Nullable RequestAttributes swap(@Nullable RequestAttributes next) {
        RequestAttributes before = RequestContextHolder.getRequestAttributes();
        if (before != next) {
            RequestContextHolder.setRequestAttributes(next);
        }
        return before;
    }

    @Override
    public Snapshot captureDetached() {
        return Snapshot.NOTHING;
    }

    @Override
    public <T> void preProcess(NativeWebRequest request, Callable<T> task) {
        STARTED_RUN.set(false);
    }

    @Override
    public <T> void postProcess(NativeWebRequest request, Callable<T> task, @Nullable Object result) {
        boolean startedRun = Objects.requireNonNullElse(STARTED_RUN.get(), false);
        STARTED_RUN.remove();
        if (startedRun && RequestContextHolder.getRequestAttributes() instanceof AbstractRequestAttributes attributes) {
            attributes.requestCompleted();
        }
    }

    @Override
    public String toString() {
        return "request attributes";
    }
}
