package dev.braid.spring.internal;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.util.CustomizableThreadCreator;

/**
 * Detects whether the current thread is running a Spring job: an {@code @Async} or {@code @Scheduled} method on any executor, or any task
 * on a Spring executor bean. It inspects the thread's stack and name, and is used only during shutdown. Marking jobs with a
 * {@code TaskDecorator} instead would miss the application's own executors, and would affect jobs that never use Braid.
 */
public record JobDetector(SingletonBeanRegistry beans) {

    private static final List<String> JOB_CLASS_PREFIXES =
            List.of("org.springframework.scheduling.", "org.springframework.aop.interceptor.AsyncExecution");

    boolean isInJob() {
        return hasFrameOf(JOB_CLASS_PREFIXES) || isOnExecutorThread();
    }

    /** Returns whether the current code was called by a Reactor operator or scheduler. */
    static boolean isInReactor() {
        return hasFrameOf(List.of("reactor.core."));
    }

    private static boolean hasFrameOf(List<String> classPrefixes) {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(
                frame -> classPrefixes.stream().anyMatch(frame.getClassName()::startsWith)));
    }

    /** Checks the thread name, because a task submitted directly to a thread pool has no Spring frame on its stack. */
    private boolean isOnExecutorThread() {
        String thread = Thread.currentThread().getName();
        return Stream.of(beans.getSingletonNames())
                .anyMatch(name -> beans.getSingleton(name) instanceof CustomizableThreadCreator executor
                        && thread.matches(Pattern.quote(executor.getThreadNamePrefix()) + "\\d+"));
    }
}
