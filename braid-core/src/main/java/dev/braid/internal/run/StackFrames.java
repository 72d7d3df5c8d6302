package dev.braid.internal.run;

import dev.braid.internal.context.Waiter;
import dev.braid.internal.crew.Roster;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the stack frames that are meaningful to a user. */
public final class StackFrames {

    private static final String BRAID = "dev.braid.";

    /** The maximum number of a run's other threads to search for a class initializer. */
    private static final int MAX_OTHERS = 16;

    private StackFrames() {}

    /**
     * Records the location of the task running on {@code thread}. The returned supplier formats the location as
     * {@code ", in java.net.Socket.read, called by com.acme.Page.load"}, or as an empty string for an empty stack.
     */
    static Supplier<String> recordPlace(Thread thread, StackTraceElement[] stack, Roster run) {
        String elsewhere = Waiter.placeOf(thread);
        if (elsewhere != null) {
            return () -> ", " + elsewhere;
        }
        List<StackTraceElement[]> others = otherStacks(stack, run);
        return () -> place(stack, others.stream());
    }

    /** Like {@link #recordPlace}, but the text is also empty if the thread is only moving elements or waiting for another stage. */
    static Supplier<String> recordPlaceOutsideBraid(Thread thread, Roster run) {
        StackTraceElement[] stack = thread.getStackTrace();
        List<StackTraceElement[]> others = otherStacks(stack, run);
        return () -> placeOutsideBraid(stack, others);
    }

    static String placeOutsideBraid(StackTraceElement[] stack, List<StackTraceElement[]> others) {
        boolean isInBraid = relevantFrames(stack).stream().limit(1).allMatch(StackFrames::isBraidInternal)
                && Arrays.stream(stack)
                        // The frames below CallerTask belong to the code that invoked the pipeline's sink.
                        .takeWhile(frame -> !frame.getClassName().equals(CallerTask.class.getName()))
                        .noneMatch(StackFrames::isUserFrame);
        return isInBraid && initializerIn(others.stream()).isEmpty() ? "" : place(stack, others.stream());
    }

    private static List<StackTraceElement[]> otherStacks(StackTraceElement[] stack, Roster run) {
        return mayAwaitInitializer(stack) ? run.threads().stream().limit(MAX_OTHERS).map(Thread::getStackTrace).toList() : List.of();
    }

    private static Optional<StackTraceElement> initializerIn(Stream<StackTraceElement[]> stacks) {
        return stacks.flatMap(Arrays::stream).filter(frame -> frame.getMethodName().equals("<clinit>")).findFirst();
    }

    private static boolean mayAwaitInitializer(StackTraceElement[] stack) {
        return stack.length > 0 && stack[0].getClassName().startsWith(BRAID);
    }

    /**
     * Describes a task's location. {@code others} holds the stacks of the run's other threads, with the caller's stack first.
     *
     * <p>If the function belongs to a class that another thread is initializing, the task blocks before the function appears on the stack.
     * The top frame is then the Braid method that calls the function. If the initializer itself started the run, the task waits forever.
     * The description therefore identifies the initializer.
     */
    public static String place(StackTraceElement[] stack, Stream<StackTraceElement[]> others) {
        if (stack.length == 0) {
            return "";
        }
        if (mayAwaitInitializer(stack)) {
            Optional<StackTraceElement> initializer = initializerIn(others);
            if (initializer.isPresent()) {
                return ", waiting for " + method(initializer.get());
            }
        }
        List<StackTraceElement> known = relevantFrames(stack);
        String innermost = known.stream()
                .filter(frame -> !isBraidInternal(frame))
                .findFirst()
                .or(() -> known.stream().findFirst())
                .map(StackFrames::method)
                .orElse(method(stack[0]));
        String caller = known.stream()
                .filter(StackFrames::isUserFrame)
                .map(StackFrames::method)
                .findFirst()
                .filter(method -> !method.equals(innermost))
                .map(method -> ", called by " + method)
                .orElse("");
        return ", in " + innermost + caller;
    }

    /**
     * Omits JDK-internal frames. An I/O frame that Braid calls directly is kept, because nothing else would show that Braid is reading or
     * writing a file.
     */
    private static List<StackTraceElement> relevantFrames(StackTraceElement[] stack) {
        return IntStream.range(0, stack.length)
                .filter(i -> !isJdkInternal(stack[i])
                        || (stack[i].getClassName().startsWith("sun.nio.") && i + 1 < stack.length && isBraidInternal(stack[i + 1])))
                .mapToObj(i -> stack[i])
                .toList();
    }

    /** Returns whether this is a JDK-internal frame, of the kind that implements a public blocking method. */
    private static boolean isJdkInternal(StackTraceElement frame) {
        String type = frame.getClassName();
        String method = frame.getMethodName();
        return type.startsWith("java.lang.VirtualThread")
                || (type.equals("java.lang.Thread") && (method.startsWith("sleepNanos") || method.equals("getStackTrace")))
                || type.startsWith("java.lang.System$")
                || type.startsWith("java.util.concurrent.locks.")
                || type.startsWith("jdk.internal.")
                || type.startsWith("sun.");
    }

    private static boolean isBraidInternal(StackTraceElement frame) {
        return frame.getClassName().startsWith(BRAID) && frame.getClassName().contains(".internal.");
    }

    /** Returns whether the frame belongs neither to the JDK nor to Braid. */
    static boolean isUserFrame(StackTraceElement frame) {
        String module = Objects.requireNonNullElse(frame.getModuleName(), "");
        return !module.startsWith("java.") && !module.startsWith("jdk.") && !isBraidInternal(frame) && !isOfThisJar(frame);
    }

    /**
     * Returns whether the frame's class comes from Braid's own JAR. The class name is not enough, because Braid's examples, for instance,
     * share Braid's package prefix but are user code.
     */
    private static boolean isOfThisJar(StackTraceElement frame) {
        if (!frame.getClassName().startsWith(BRAID)) {
            return false;
        }
        try {
            Class<?> type = Class.forName(frame.getClassName(), false, StackFrames.class.getClassLoader());
            return type.getProtectionDomain() == StackFrames.class.getProtectionDomain();
        } catch (ClassNotFoundException | LinkageError foreign) {
            return false;
        }
    }

    /** Returns the stack of the calling thread, starting at the user's method that called Braid. */
    static StackTraceElement[] ofCaller() {
        return Arrays.stream(new Throwable().getStackTrace()).dropWhile(frame -> !isUserFrame(frame)).toArray(StackTraceElement[]::new);
    }

    private static String method(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName();
    }
}
