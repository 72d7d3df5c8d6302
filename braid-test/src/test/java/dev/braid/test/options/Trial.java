package dev.braid.test.options;

import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs one form once in virtual time, and records every event that an option could affect. */
final class Trial {

    /** What the tasks of a trial do. */
    enum Workload {
        /** Each task takes a millisecond, so that a cluster sends several tasks at once. */
        SHORT,
        /** Each task takes a few seconds. */
        SUCCEED,
        /** The first task fails after a second; the others take longer. */
        FIRST_FAILS,
        /** Each task takes a few seconds and fails. */
        ALL_FAIL,
        /** Each task survives two interrupts before it returns a result. */
        STUBBORN,
        /** Each task waits for an interrupt, and returns with the interrupt pending. */
        CUT_SHORT,
        /**
         * Each task takes about a second, and no two finish at the same time. Odd-numbered tasks fail on their first attempt, and each
         * result encodes its attempt number.
         */
        FLAKY
    }

    /** An input element. It implements {@link Callable} so that it can also be submitted to an executor. */
    record Item(int number) implements Callable<Result>, Serializable {

        @Override
        public Result call() throws Exception {
            return current().workload == Workload.FLAKY ? current().performFlaky(this) : current().perform(this);
        }
    }

    record Result(int number) implements AutoCloseable, Serializable {

        @Override
        public void close() {
            note("closed " + number);
            recordCall("close " + this);
        }
    }

    static final ScopedValue<String> USER = ScopedValue.newInstance();
    static final List<Item> ITEMS = List.of(new Item(0), new Item(1), new Item(2), new Item(3));

    private static final List<Integer> FLAKY_MILLIS = List.of(431, 613, 937, 1_129);

    /** The current trial. Static because cluster members receive copies of captured objects. Trials never run concurrently. */
    private static final AtomicReference<@Nullable Trial> CURRENT = new AtomicReference<>();

    private final Workload workload;
    private final Set<String> notes = new ConcurrentSkipListSet<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Map<Item, Integer> attempts = new ConcurrentHashMap<>();

    private Trial(Workload workload) {
        this.workload = workload;
    }

    /** Runs a form under the policy that {@code policy} creates, and returns the recorded events. */
    static Set<String> run(Form form, OptionScenario probe, TaskCallable<FanOut, ?> policy) throws Exception {
        return play(probe.workload(), form, probe, policy).notes;
    }

    /**
     * Runs flaky tasks in a form. Returns the calls to user code and the values that the caller received. The list is sorted and includes
     * duplicates.
     */
    static List<String> callsOf(Form form, OptionScenario probe, TaskCallable<FanOut, ?> policy) throws Exception {
        return play(Workload.FLAKY, form, probe, policy).calls.stream().sorted().toList();
    }

    private static Trial play(Workload workload, Form form, OptionScenario probe, TaskCallable<FanOut, ?> policy) throws Exception {
        var trial = new Trial(workload);
        CURRENT.set(trial);
        VirtualTime.withSeed(1).run(() -> {
            FanOut created = policy.call();
            try {
                ScopedValue.where(USER, "ada").call(() -> {
                    probe.caller().accept(() -> form.run(created));
                    return true;
                });
                note("returned");
            } catch (Exception e) {
                noteFailure("threw", e instanceof ExecutionException ? Objects.requireNonNull(e.getCause()) : e);
                receive(e);
            }
        });
        return trial;
    }

    static Trial current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    /**
     * Returns the items for a clustered run. The short workload needs many items, because tasks are queued on a member only after enough
     * earlier tasks have finished quickly.
     */
    static List<Item> itemsForCluster() {
        return current().workload == Workload.SHORT ? IntStream.range(0, 100).mapToObj(Item::new).toList() : ITEMS;
    }

    static void note(String event) {
        current().notes.add(event + " at " + VirtualTime.elapsed().toSeconds());
    }

    static void recordCall(String call) {
        current().calls.add(call);
    }

    /** Records a result or an exception that reached the caller of a form. */
    static void receive(Object result) {
        recordCall("receive " + result);
    }

    static void noteFailure(String event, Throwable failure) {
        boolean isNamed = Arrays.toString(failure.getSuppressed()).contains("(named)");
        note(event + " " + failure.getClass().getSimpleName() + (isNamed ? " with a name" : ""));
    }

    /**
     * Called by a scope's block after forking. With the stubborn workload, blocks until the thread is interrupted or {@code time} has
     * passed.
     */
    static void waitInBlock(Duration time) {
        if (current().workload == Workload.STUBBORN) {
            waitForInterrupt(time);
        }
    }

    private Result perform(Item item) throws Exception {
        Thread thread = Thread.currentThread();
        if (!threads.add(thread)) {
            notes.add("reused a thread");
        }
        boolean isComputing = StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("compute")));
        note("task " + item.number + " in " + thread.getName().replaceAll("/.*", "")
                + ", user " + USER.orElse("none")
                + ", deadline in " + Context.current().remaining().map(Duration::toSeconds).orElse(-1L)
                + ", computing " + isComputing);
        switch (workload) {
            case SHORT -> Context.sleep(Duration.ofMillis(1));
            case SUCCEED -> Context.sleep(ofSeconds(3 + item.number));
            case FIRST_FAILS, ALL_FAIL -> {
                Context.sleep(ofSeconds(1 + 3L * item.number));
                if (item.number == 0 || workload == Workload.ALL_FAIL) {
                    throw new IOException("task " + item.number);
                }
            }
            case STUBBORN -> {
                waitForInterrupt(ofSeconds(20));
                waitForInterrupt(ofSeconds(20));
            }
            case CUT_SHORT -> {
                waitForInterrupt(ofSeconds(20));
                thread.interrupt();
            }
            case FLAKY -> throw new AssertionError("perform() must not be called for the FLAKY workload");
        }
        return new Result(item.number);
    }

    private Result performFlaky(Item item) throws Exception {
        recordCall("call " + item);
        int attempt = attempts.merge(item, 1, Integer::sum);
        Context.sleep(Duration.ofMillis(FLAKY_MILLIS.get(item.number)));
        if (item.number % 2 == 1 && attempt == 1) {
            throw new IOException("task " + item.number);
        }
        return new Result(10 * item.number + attempt);
    }

    private static void waitForInterrupt(Duration time) {
        var over = new CountDownLatch(1);
        Thread timer = VirtualTime.threads().newThread(() -> {
            try {
                Context.sleep(time);
                over.countDown();
            } catch (InterruptedException _) {
                // the waiting thread was interrupted first, and has cancelled this timer
            }
        });
        timer.start();
        try {
            over.await();
        } catch (InterruptedException _) {
            note("interrupted");
            timer.interrupt();
        }
    }
}
