package dev.braid.verification.soak;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.TaskTimeoutException;
import dev.braid.verification.soak.Shape.Form;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Executes the run that a {@link Shape} describes, and checks Braid's guarantees during and after the run. */
final class CheckedRun {

    private final Shape shape;
    private final Findings findings;
    private final SharedLimits shared;
    private final DelayedFaults faults;
    private final ShapeDriver driver;
    private final boolean inTask;
    private final Thread caller = Thread.currentThread();
    private final CancellableContext context = Context.current().withCancel();
    private final @Nullable Duration outerRemaining = context.remaining().orElse(null);

    /** How many attempts of each task have started; written by the attempts. */
    private final AtomicIntegerArray started;

    /** The number of attempts currently running for each key. */
    private final AtomicIntegerArray runningByKey;

    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger attempts = new AtomicInteger();

    /** The number of tasks whose first attempt has started. */
    private final AtomicInteger startedTasks = new AtomicInteger();

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /** One latch for each group of tasks that wait for one another. */
    private final List<CountDownLatch> groups;

    /** Written by the tasks without synchronization, to test that Braid makes their writes visible to the caller. */
    private final int[] written;

    private volatile boolean returned; // written by the caller once the call has returned or thrown

    // Both guarded by this, so that the caller is interrupted only during the call.
    private boolean inCall = true;
    private boolean interrupted;

    private CheckedRun(Shape shape, Findings findings, SharedLimits shared, DelayedFaults faults, boolean inTask) {
        this.shape = shape;
        this.findings = findings;
        this.shared = shared;
        this.driver = new ShapeDriver(shape);
        this.faults = faults;
        this.inTask = inTask;
        this.started = new AtomicIntegerArray(shape.tasks());
        this.runningByKey = new AtomicIntegerArray(shape.policies().keys());
        this.groups = Stream.generate(() -> new CountDownLatch(shape.groupSize())).limit(shape.groups()).toList();
        this.written = new int[shape.tasks()];
    }

    /**
     * Executes and checks the run on the calling thread. Any exception that the run throws is counted by class instead of being propagated.
     */
    static void run(Shape shape, Findings findings, SharedLimits shared, DelayedFaults faults) {
        try {
            new CheckedRun(shape, findings, shared, faults, false).call();
        } catch (Throwable expected) {
            findings.ended(expected);
        } finally {
            Thread.interrupted(); // clears any interrupt injected by DelayedFaults
        }
    }

    private void call() throws Exception {
        findings.runStarted();
        if (shape.cancelAt() < 0) {
            context.cancel();
        }
        faults.schedule(shape.cancelAt(), context::cancel);
        faults.schedule(shape.interruptAt(), this::interrupt);
        var counts = new Counts();
        FanOut policy = shape.observing() == Shape.Observing.NOBODY
                ? shape.policy()
                : shape.policy().withObserver(counts);
        Object result = null;
        Throwable thrown = null;
        try {
            result = context.<@Nullable Object, Exception>call(() -> driver.run(policy, this::perform));
        } catch (Throwable t) {
            thrown = t;
            throw t;
        } finally {
            returned = true;
            synchronized (this) {
                inCall = false;
            }
            require(running.get() == 0, "P1 tasks run after the return: " + running);
            checkResult(result, thrown);
            if (shape.form() == Form.SCOPE) {
                checkForks(thrown == null);
            }
            require(attempts.get() <= shape.policies().maxAttemptsOf(shape.tasks()), "more attempts than the budget allows: " + attempts);
            counts.check();
        }
    }

    private synchronized void interrupt() {
        if (inCall) {
            interrupted = true;
            caller.interrupt();
        }
    }

    // Running a task

    private Integer perform(int task) throws Exception {
        require(!returned, "P1 a task starts after the return");
        int attempt = started.incrementAndGet(task);
        require(attempt <= shape.policies().maxAttempts(), "a task has too many attempts: " + task);
        require(shape.cancelAt() >= 0, "P3 a task starts in a context that was cancelled before the call");
        require(!Thread.currentThread().isInterrupted() || Context.current().isCancelled(),
                "P5 a task got an interrupt that was not meant for it");
        attempts.incrementAndGet();
        if (attempt == 1) {
            startedTasks.incrementAndGet();
        }
        int key = shape.policies().key(task);
        int now = running.incrementAndGet();
        int nowOfKey = runningByKey.incrementAndGet(key);
        shared.attemptStarted(shape);
        findings.taskStarted();
        try {
            checkLimits(now, nowOfKey);
            Duration left = Context.current().remaining().orElse(null);
            require(outerRemaining == null || (left != null && left.compareTo(outerRemaining) <= 0),
                    "P9 a task's deadline is later than the caller's");
            behave(task, new SplittableRandom((shape.seed() * 31 + task) * 7 + attempt - 1));
            written[task] = task + 1;
            return task;
        } catch (Throwable t) {
            failures.add(t);
            throw t;
        } finally {
            shared.attemptEnded(shape);
            runningByKey.decrementAndGet(key);
            running.decrementAndGet();
            findings.taskEnded();
            require(!returned, "P1 a task ends after the return");
        }
    }

    private void checkLimits(int now, int nowOfKey) {
        PolicyShape policies = shape.policies();
        require(shape.limit() == 0 || now <= shape.limit() * policies.concurrentAttempts(), "P8 the limit is exceeded: " + now);
        require(policies.perKey() == 0 || nowOfKey <= policies.perKey() * policies.concurrentAttempts(),
                "P8 more attempts of one key run than its limit allows: " + nowOfKey);
    }

    private void behave(int task, SplittableRandom random) throws Exception {
        if (shape.isInGroup(task)) {
            meet(groups.get(shape.group(task)));
        }
        if (hits(random, shape.deaf())) {
            sleepUninterruptibly(1 + random.nextInt(30));
        }
        if (hits(random, shape.sleeps())) {
            Thread.sleep(random.nextInt(3));
        }
        if (hits(random, shape.nests())) {
            new CheckedRun(shape.nested(random.nextLong()), findings, shared, faults, true).call();
        }
        if (hits(random, shape.errors())) {
            throw new LinkageError("injected, task " + task);
        }
        if (hits(random, shape.fails())) {
            throw new IOException("injected, task " + task);
        }
    }

    private static boolean hits(SplittableRandom random, int chance) {
        return random.nextInt(100) < chance;
    }

    /** Waits for the other tasks in the group. If the policy disables interrupts, a cancellation listener releases the latch instead. */
    private void meet(CountDownLatch others) throws InterruptedException {
        others.countDown();
        if (shape.interrupts()) {
            others.await();
        } else {
            try (var _ = Context.current().onCancel(cause -> release(others))) {
                others.await();
            }
        }
    }

    private static void release(CountDownLatch others) {
        while (others.getCount() > 0) {
            others.countDown();
        }
    }

    private static void sleepUninterruptibly(int millis) {
        long until = System.nanoTime() + Duration.ofMillis(millis).toNanos();
        for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
            try {
                Thread.sleep(Duration.ofNanos(left));
            } catch (InterruptedException swallowed) {
                // Simulate a task that ignores interrupts.
            }
        }
    }

    // Checking the result

    private void checkResult(@Nullable Object result, @Nullable Throwable thrown) {
        synchronized (this) {
            boolean flag = caller.isInterrupted();
            require(!flag || interrupted || inTask, "P5 the caller is left with an interrupt that was not its own");
            require(!interrupted || flag || isInterrupt(thrown), "P2 the caller's interrupt is lost");
            require(!isInterrupt(thrown) || interrupted || inTask || isTaskOrSourceFailure(thrown),
                    "P5 an InterruptedException without an interrupt");
        }
        if (thrown == null) {
            checkReturned(result);
        } else {
            require(isTaskOrSourceFailure(thrown) || isFromCancel(thrown), "P2 an exception that no task threw: " + thrown);
            require(thrown.getSuppressed().length <= 16, "P2 more than 16 suppressed exceptions");
            require(!(thrown instanceof DeadlineExceededException) || isTaskOrSourceFailure(thrown) || inTask || shape.timeout() != 0,
                    "P9 a DeadlineExceededException without a deadline");
        }
    }

    private void checkReturned(@Nullable Object result) {
        Form form = shape.form();
        boolean partial = mayBePartial();
        require(shape.cancelAt() >= 0 || partial, "P3 a call in a cancelled context succeeds");
        List<Integer> done = IntStream.range(0, shape.tasks()).filter(i -> written[i] == i + 1).boxed().toList();
        int failed = shape.tasks() - done.size();
        require(!form.isFailFast() || failed <= shape.policies().toleratedFailures(), "P2 a failure was not thrown: " + failures.peek());
        switch (form) {
            case MAP, COLLECT -> require(matchesDone(listed(result), done), "P7 results are out of order, or P12 not published");
            case FOR_EACH, SCOPE -> {}
            case STREAM -> require(matchesDone(sorted(listed(result)), done), "P7 a stream is incomplete");
            case OUTCOMES -> checkOutcomes(listed(result), partial);
            case FIRST_SUCCESS -> require(result instanceof Integer first && written[first] == first + 1, "P12 not published");
            case QUORUM -> require(listed(result).size() == shape.wanted(), "a quorum has the wrong size");
        }
        if (!form.isQuorum() && form != Form.SCOPE && !partial) {
            require(startedTasks.get() == shape.tasks(), "P3 some tasks never started; started: " + startedTasks);
        }
    }

    /** Returns whether the results match the finished tasks, in order. A late result is discarded, and counts as a failure. */
    private boolean matchesDone(List<?> results, List<Integer> done) {
        boolean mayBeLate = shape.taskTimeout() != 0 && shape.tasks() - results.size() <= shape.policies().toleratedFailures();
        return results.equals(mayBeLate ? done.stream().filter(Set.copyOf(results)::contains).toList() : done);
    }

    /** Returns whether the result may be incomplete because the deadline of this run or an enclosing run has passed. */
    private boolean mayBePartial() {
        boolean maybe = shape.form() == Form.OUTCOMES || shape.form() == Form.SCOPE;
        return maybe && shape.policies().partial() && (shape.timeout() != 0 || inTask);
    }

    private void checkOutcomes(List<?> outcomes, boolean partial) {
        boolean mayStandForRest = partial && shape.input() != Shape.Input.COLLECTION
                && !outcomes.isEmpty() && outcomes.getLast() instanceof Outcome.Cancelled; // one outcome stands for all unread input
        require(mayStandForRest ? outcomes.size() <= shape.tasks() + 1 : outcomes.size() == shape.tasks(), "P6 wrong number of outcomes");
        int failed = 0;
        for (int i = 0; i < outcomes.size(); i++) {
            Outcome<?> outcome = (Outcome<?>) outcomes.get(i);
            require(matchesTask(i, outcome, partial), "P6 an outcome does not match its task: " + outcome);
            failed += outcome instanceof Outcome.Failure ? 1 : 0;
        }
        int tolerated = shape.policies().tolerated();
        // Allow for running tasks that fail just as the deadline stops the run. Those tasks are reported as failures, but the run still
        // returns partial results.
        int racing = !partial ? 0 : shape.limit() == 0 ? shape.tasks() : shape.limit();
        require(tolerated < 0 || failed <= tolerated + racing, "P2 more failures than tolerated: " + failed);
    }

    private boolean matchesTask(int task, Outcome<?> outcome, boolean maybeCancelled) {
        boolean matches = switch (outcome) {
            case Outcome.Success<?>(var value, _) -> Integer.valueOf(task).equals(value) && written[task] == task + 1;
            case Outcome.Failure<?>(Throwable failure, _) -> isTaskOrSourceFailure(failure);
            case Outcome.Cancelled<?> _ -> maybeCancelled;
        };
        return matches && outcome.attempts() <= shape.policies().retries() + 1;
    }

    /**
     * Checks that every fork has finished with an outcome that matches its task. If the scope succeeded, also checks that no fork was
     * skipped without a reason.
     */
    private void checkForks(boolean succeeded) {
        int failed = 0;
        int done = 0;
        for (int i = 0; i < shape.tasks(); i++) {
            Fork<Integer> fork = driver.forks().of(i).orElse(null);
            if (fork != null) {
                require(fork.state().isEnded(), "P1 a fork has not ended: " + fork);
                require(matchesTask(i, fork.outcome(), true), "P6 an outcome does not match its fork: " + fork.outcome());
                failed += fork.state() == Fork.State.FAILED ? 1 : 0;
                done += fork.state() == Fork.State.SUCCEEDED ? 1 : 0;
            }
        }
        boolean tolerable = failed <= shape.policies().toleratedFailures();
        if (succeeded && shape.end() != Shape.End.CANCELLED) {
            require(tolerable || mayBePartial() || shape.end() == Shape.End.SETTLED, "P2 a fork's failure was not thrown: " + failures.peek());
            require(!tolerable || mayBePartial() || done + failed == shape.tasks(), "P3 forks not run: " + (shape.tasks() - done - failed));
        }
    }

    private static List<?> listed(@Nullable Object result) {
        return result instanceof List<?> list ? list : List.of();
    }

    private static List<?> sorted(List<?> results) {
        return results.stream().sorted().toList();
    }

    /** Returns whether {@code thrown} is, or wraps, a failure of a task or of the source. */
    private boolean isTaskOrSourceFailure(@Nullable Throwable thrown) {
        return thrown != null
                && (failures.contains(thrown)
                        || (thrown instanceof FanOutException && failures.contains(thrown.getCause()))
                        || (thrown instanceof TaskTimeoutException && shape.taskTimeout() != 0)
                        || ShapeDriver.SOURCE_INTERRUPTED.equals(thrown.getMessage()));
    }

    private boolean isFromCancel(Throwable thrown) {
        return isInterrupt(thrown)
                || thrown instanceof DeadlineExceededException
                || (thrown instanceof CancelledException && (shape.cancelAt() != 0 || inTask));
    }

    private static boolean isInterrupt(@Nullable Throwable thrown) {
        return thrown instanceof InterruptedException
                || (thrown instanceof FanOutException && thrown.getCause() instanceof InterruptedException);
    }

    private void require(boolean holds, String what) {
        if (!holds) {
            findings.add(what, shape);
        }
    }

    /** Counts the events that an observer receives. */
    private final class Counts implements Observer {

        private final AtomicInteger begun = new AtomicInteger();
        private final AtomicInteger ended = new AtomicInteger();

        private void throwIfAsked() {
            if (shape.observing() == Shape.Observing.THROWS) {
                throw new IllegalStateException("injected, by an observer");
            }
        }

        @Override
        public void taskStarted(Task task) {
            begun.incrementAndGet();
            throwIfAsked();
        }

        @Override
        public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
            ended.incrementAndGet();
            throwIfAsked();
        }

        void check() {
            if (shape.observing() != Shape.Observing.NOBODY) {
                List<Integer> counts = Arrays.asList(begun.get(), ended.get());
                boolean all = begun.get() == startedTasks.get() || (shape.policies().mayStartEarly() && begun.get() >= startedTasks.get());
                require(all && begun.get() == ended.get(), "an observer missed events; started and ended: " + counts);
            }
        }
    }
}
