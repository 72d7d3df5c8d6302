package dev.braid.property;

import dev.braid.FanOut;
import dev.braid.internal.host.Timer;
import dev.braid.property.Tree.ExternalEvent;
import dev.braid.property.Tree.Run;
import dev.braid.support.TestInternals;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Plays a tree: executes its runs on a dedicated {@link VirtualTimeHost}, and checks every call. */
final class Player {

    /** The time after which the root is always cancelled, so that tasks that wait for cancellation can finish. */
    private static final Duration FINAL_CANCEL = Duration.ofHours(1);

    /** An upper bound on the number of scheduler steps that any terminating tree needs. */
    private static final int MAX_STEPS = 200_000;

    private final Tree tree;
    private final VirtualTimeHost host;
    private final Trace trace;
    private final List<Call> calls = new ArrayList<>();
    private final List<CheckingObserver> observers = new ArrayList<>();
    private final SharedLimits shared;
    private final StepRunner steps;

    private Player(Tree tree) {
        this.tree = tree;
        this.host = new VirtualTimeHost(tree.schedule());
        this.trace = new Trace(host);
        this.shared = new SharedLimits(tree, host);
        this.steps = new StepRunner(host, this);
    }

    /** Executes {@code tree} and returns the recorded events and guarantee violations. */
    static Trace play(Tree tree) {
        Player player = new Player(tree);
        player.play();
        return player.trace;
    }

    private void play() {
        boolean[] returned = new boolean[1];
        host.whenIdle(() -> {
            calls.forEach(ProgressChecks::checkIdle);
            calls.stream().findFirst().ifPresent(shared::checkIdle);
        });
        Thread caller = host.caller(() -> {
            callRoot();
            returned[0] = true;
        });
        boolean comesToRest = host.run(caller, MAX_STEPS);
        observers.forEach(CheckingObserver::checkStuck);
        Call root = calls.getFirst();
        root.require(comesToRest, "P4 the tree comes to rest");
        root.require(returned[0], "P4 every call returns", "waiting threads: " + host.liveThreads());
        root.require(!returned[0] || host.liveThreads().isEmpty(), "P1 no thread is left", host.liveThreads());
        root.require(!returned[0] || host.pendingTimers() == 0, "no timer is left", host.pendingTimers());
        if (returned[0]) {
            shared.check(root);
        }
        root.require(host.uncaught().isEmpty(), "no timer, callback or caller throws an uncaught exception", host.uncaught());
    }

    private void callRoot() {
        List<Timer> timers = new ArrayList<>();
        try {
            TestInternals.<@Nullable Object, Exception>call(host, () -> call(tree.run(), null, null, false, timers));
        } catch (Throwable expected) {
            // call() has already checked this exception.
        } finally {
            timers.forEach(Timer::cancel);
        }
        Call root = calls.getFirst();
        root.require(
                !Thread.interrupted() || root.interruptChecks().userInterrupts() > 0, "P5 no interrupt of Braid's leaks to the caller");
    }

    private void scheduleExternalEvents(Call root, List<Timer> timers) {
        timers.add(scheduleInThread(FINAL_CANCEL, () -> cancel(root)));
        for (ExternalEvent event : tree.externalEvents()) {
            timers.add(scheduleInThread(Duration.ofMillis(event.atMillis()), () -> {
                switch (event.action()) {
                    case CANCEL_THE_ROOT -> cancel(root);
                    case DRAIN_THE_ROOT -> root.drain().request();
                    case CANCEL_A_SCOPE -> calls.stream()
                            .filter(call -> call.run().form() == Tree.Form.SCOPE && !call.hasReturned())
                            .findFirst()
                            .ifPresent(ScopeBlock::cancelScope);
                    case INTERRUPT_THE_CALLER -> interruptCaller(root);
                }
            }));
        }
    }

    /** Schedules an action to run on its own thread, so that the action may block. */
    private Timer scheduleInThread(Duration time, Runnable action) {
        return host.schedule(time.toNanos(), () -> host.execute(action));
    }

    /** Cancels the context of {@code call}, unless the call has already returned. */
    static void cancel(Call call) {
        if (!call.hasReturned()) {
            boolean first = !call.mayBeCancelled();
            call.recordPossibleCancel();
            if (call.context().cancel()) {
                call.recordCancel(first);
            }
        }
    }

    static void interruptCaller(Call call) {
        if (!call.hasReturned()) {
            call.interruptChecks().interruptCaller();
        }
    }

    // Calls

    /** Executes {@code run} as a nested call inside an attempt of {@code parent}. */
    void callNested(Run run, Call parent, Attempt parentAttempt, boolean shielded) throws Exception {
        call(run, parent, parentAttempt, shielded, List.of());
    }

    private @Nullable Object call(
            Run run, @Nullable Call parent, @Nullable Attempt parentAttempt, boolean shielded, List<Timer> timers) throws Exception {
        Call call = new Call(host, trace, shared, calls.size(), run, parent, parentAttempt, shielded);
        calls.add(call);
        if (parent == null) {
            scheduleExternalEvents(call, timers);
        }
        CheckingObserver observer = new CheckingObserver(host, call);
        observers.add(observer);
        RunDriver driver = new RunDriver(host, call, steps);
        FanOut policy = observer.addTo(PolicyFactory.of(call, shared, host));
        Object result = null;
        Throwable thrown = null;
        try {
            result = call.context().<@Nullable Object, Exception>call(() -> driver.run(policy));
            return result;
        } catch (Throwable t) {
            thrown = t;
            throw t;
        } finally {
            call.recordReturn(thrown);
            driver.check();
            observer.check(thrown);
            ResultChecks.check(call, result, thrown);
        }
    }
}
