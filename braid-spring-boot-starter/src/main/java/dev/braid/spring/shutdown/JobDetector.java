package dev.braid.spring.shutdown;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.util.CustomizableThreadCreator;

/**
 * Recognizes threads that run a Spring job: an {@code @Async} or {@code @Scheduled} method on any executor, or any task of a Spring
 * executor bean. It inspects the thread, and only during shutdown. Marking jobs with a {@code TaskDecorator} instead would miss the
 * application's own executors, and would affect jobs that never use Braid.
 */
record JobDetector(SingletonBeanRegistry beans) {

    private static final List<String> JOB_CLASS_PREFIXES =
            List.of("org.springframework.scheduling.", "org.springframework.aop.interceptor.AsyncExecution");

    boolean isInJob() {
        return hasFrameOf(JOB_CLASS_PREFIXES) || isOnExecutorThread();
    }

    /** Returns whether an operator or a scheduler of Reactor has called the current code. */
    static boolean isInReactor() {
        return hasFrameOf(List.of("reactor.core."));
    }

    private static boolean hasFrameOf(List<String> classPrefixes) {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(
                frame -> classPrefixes.stream().anyMatch(frame.getClassName()::startsWith)));
    }

    /** A task that is passed directly to a thread pool has no Spring frame on its stack. */
    private boolean isOnExecutorThread() {
        String thread = Thread.currentThread().getName();
        return Stream.of(beans.getSingletonNames())
                .anyMatch(name -> beans.getSingleton(name) instanceof CustomizableThreadCreator executor
                        && thread.matches(Pattern.quote(executor.getThreadNamePrefix()) + "\\d+"));
    }
}
