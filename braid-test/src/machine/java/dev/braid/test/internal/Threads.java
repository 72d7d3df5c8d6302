package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;

/** Describes threads for reports. */
final class Threads {

    private static final int MAX_THREADS = 20;
    private static final int MAX_FRAMES = 40;

    private Threads() {}

    /** Returns whether the thread is an idle worker, parked because its run has no task for it. */
    static boolean isIdle(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof Host.IdleWait;
    }

    /** Returns the thread's name and its innermost stack frame outside of the JDK. */
    static String where(Thread thread) {
        for (StackTraceElement frame : thread.getStackTrace()) {
            if (!frame.getClassName().startsWith("java.") && !frame.getClassName().startsWith("jdk.")) {
                return thread.getName() + " (at " + frame + ")";
            }
        }
        return thread.getName();
    }

    /** Formats the names, states and stack traces of the threads. */
    static String stacks(List<Thread> threads) {
        StringJoiner lines = new StringJoiner("\n");
        for (Thread thread : threads.subList(0, Math.min(MAX_THREADS, threads.size()))) {
            lines.add(stack(thread));
        }
        if (threads.size() > MAX_THREADS) {
            lines.add("    and " + (threads.size() - MAX_THREADS) + " more threads");
        }
        return lines.toString();
    }

    /** Formats the name, state and stack trace of a thread, with one line per frame. */
    static String stack(Thread thread) {
        StringJoiner lines = new StringJoiner("\n").add("    " + thread.getName() + ", " + thread.getState());
        StackTraceElement[] stack = thread.getStackTrace();
        for (int i = 0; i < Math.min(MAX_FRAMES, stack.length); i++) {
            lines.add("        at " + stack[i]);
        }
        if (stack.length > MAX_FRAMES) {
            lines.add("        ... " + (stack.length - MAX_FRAMES) + " more");
        }
        return lines.toString();
    }
}
