package dev.braid.pipeline.random;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOutException;
import dev.braid.TaskTimeoutException;
import dev.braid.channel.ChannelClosedException;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs the functions and resources of one scenario, and collects violations of the guarantees. Needs no synchronization, because the
 * threads of a {@link VirtualTimeHost} run one at a time.
 */
final class RunMonitor {

    private final VirtualTimeHost host;
    private final List<String> violations = new ArrayList<>();
    private final Map<Integer, Integer> running = new HashMap<>();
    private final Map<Integer, Integer> maxRunning = new HashMap<>();
    private final IdentityHashMap<Element, Map<Integer, Integer>> attempts = new IdentityHashMap<>();
    private int runningTotal;
    private int open;
    private int requests;
    private boolean sinkReturned;
    private @Nullable Thread interruptedCaller;

    RunMonitor(VirtualTimeHost host) {
        this.host = host;
    }

    List<String> violations() {
        return violations;
    }

    void addViolation(String what) {
        if (violations.size() < 20) {
            violations.add(what + " at " + host.time() / 1_000_000 + " ms");
        }
    }

    // Functions

    /** Simulates a call to {@code fn}, which may sleep or fail for this element. Records a violation if the sink has already returned. */
    void call(Fn fn, Element element) throws Exception {
        int times = attempts.computeIfAbsent(element, _ -> new HashMap<>()).merge(fn.id(), 1, Integer::sum);
        call(fn, element.value(), times);
    }

    void call(Fn fn, int value, int times) throws Exception {
        if (sinkReturned) {
            addViolation("P3 f" + fn.id() + " begins with " + value + " when the sink has returned");
        }
        runningTotal++;
        maxRunning.merge(fn.id(), running.merge(fn.id(), 1, Integer::sum), Math::max);
        try {
            sleep(fn, fn.millis(value));
            if (fn.fails(value) || times <= fn.initialFailureCount(value)) {
                throw InjectedFailure.of(fn.tag(value));
            }
        } finally {
            Thread.yield(); // let other threads run, to expose any thread that fails to wait for this call
            runningTotal--;
            running.merge(fn.id(), -1, Integer::sum);
        }
    }

    private void sleep(Fn fn, int millis) throws InterruptedException {
        if (millis > 0) {
            Duration time = Duration.ofMillis(millis);
            switch (fn.onInterrupt()) {
                case ENDS -> host.sleep(time);
                case IGNORES -> host.sleepUninterruptibly(time);
                case TRANSLATES -> {
                    try {
                        host.sleep(time);
                    } catch (InterruptedException e) {
                        if (Thread.currentThread() == interruptedCaller) {
                            // Do not translate the caller's own interrupt. Like a plain loop, forEachOnCaller would rethrow the translated
                            // exception instead of reporting the interrupt.
                            throw e;
                        }
                        throw new InjectedFailure("translated");
                    }
                }
            }
        }
    }

    /** Checks that at most {@code limit} calls of a function ran at once. */
    void checkLimit(Fn fn, int limit) {
        int maxCalls = maxRunning.getOrDefault(fn.id(), 0);
        if (maxCalls > limit) {
            addViolation("P8 " + maxCalls + " calls of f" + fn.id() + " at once, of " + limit);
        }
    }

    void interruptCaller(Thread caller) {
        interruptedCaller = caller;
        caller.interrupt();
    }

    void countRequest() {
        requests++;
    }

    int requests() {
        return requests;
    }

    // Resources

    /** A resource that a source or a flatMap opens. */
    final class Resource {

        private boolean closed;

        Resource(Fn fn, boolean fails) throws Exception {
            call(Fn.plain(fn.id()), 0, 1);
            if (fails) {
                throw new InjectedFailure("open" + fn.id());
            }
            open++;
        }

        void close(Fn fn, boolean fails) throws Exception {
            if (closed) {
                addViolation("P1 a resource of " + fn + " is closed twice");
            }
            closed = true;
            open--;
            call(new Fn(fn.id(), 0, 30, 0, Fn.OnInterrupt.ENDS), 1, 1);
            if (fails) {
                throw new InjectedFailure("close" + fn.id());
            }
        }
    }

    // Final checks

    /** Checks that no function is running and no resource is open. Called when the sink has returned. */
    void onSinkReturned() {
        sinkReturned = true;
        if (runningTotal != 0) {
            addViolation("P1 " + runningTotal + " functions run when the sink has returned: " + running);
        }
        if (open != 0) {
            addViolation("P1 " + open + " resources are open when the sink has returned");
        }
    }

    /** Returns a short tag for an exception. The tag is used to compare a run with the {@link ReferenceModel}. */
    static @Nullable String tag(@Nullable Throwable thrown) {
        return switch (thrown) {
            case null -> null;
            case ChannelClosedException closed when closed.getCause() != null -> tag(closed.getCause());
            case FanOutException wrapper when wrapper.getCause() != null -> tag(wrapper.getCause());
            case DeadlineExceededException _ -> "deadline";
            case CancelledException _ -> "cancelled";
            case InterruptedException _ -> "interrupted";
            case TaskTimeoutException _ -> "timeout";
            case IllegalStateException stuck when text(stuck).startsWith("the pipeline is stuck") -> "stuck";
            case InjectedFailure failure -> text(failure);
            case java.io.IOException failure -> text(failure);
            default -> thrown.toString();
        };
    }

    /**
     * Returns the tag of a failure after {@code mapError}. Any waiting reader may report a deadlock, whether in a branch or after the join,
     * so the stages that this report passes through are unpredictable.
     */
    static String mappedTag(@Nullable String tag) {
        return "stuck".equals(tag) ? tag : "m:" + tag;
    }

    private static String text(Throwable thrown) {
        return String.valueOf(thrown.getMessage());
    }
}
