package dev.braid.internal.guard;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes threads that have called {@code System.exit}. They wait for the shutdown hooks, so a hook must not wait for them. */
final class ExitingThreads {

    private final Set<Thread> initial;

    /** Reads the stack of each candidate. Called after the shutdown has started, because one of them may have started it. */
    ExitingThreads(Stream<Thread> candidates) {
        this.initial = candidates.filter(ExitingThreads::isInExit).collect(Collectors.toUnmodifiableSet());
    }

    /** A thread that calls {@code System.exit} after the shutdown has started blocks on a monitor, so only such stacks need to be read. */
    boolean contains(Thread thread) {
        return initial.contains(thread) || (thread.getState() == Thread.State.BLOCKED && isInExit(thread));
    }

    private static boolean isInExit(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName()) && frame.getMethodName().equals("exit"));
    }
}
