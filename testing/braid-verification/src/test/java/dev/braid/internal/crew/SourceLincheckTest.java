package dev.braid.internal.crew;

import dev.braid.verification.Linearizability;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/** Compares each kind of source with a sequential model. */
class SourceLincheckTest {

    private static final int TASKS = 5;

    @Test
    void P3_claiming_closing_and_counting_a_list_source_are_linearizable() {
        Linearizability.check(ListTasks.class, ListTasksSpec.class);
    }

    @Test
    void claiming_from_an_iterator_source_is_linearizable() {
        Linearizability.check(IteratorTasks.class, IteratorTasksSpec.class);
    }

    @Test
    void P3_forks_are_claimed_in_order_and_unclaimed_forks_are_dropped_when_the_source_closes() {
        Linearizability.check(Forks.class, ForksSpec.class);
    }

    @Test
    void isQuiet_and_exhausted_are_linearizable_on_a_fork_source() {
        Linearizability.check(QuietForks.class, QuietForksSpec.class);
    }

    @Test
    void P8_each_keyed_task_runs_at_most_once_and_never_overlaps_a_task_with_the_same_key() {
        Linearizability.check(KeyedTasks.class, KeyedTasksSpec.class);
    }

    public static class ListTasks {
        private final Source source = new ListSource(Arrays.asList(new Object[TASKS]));

        @Operation
        public String claim(@Param(gen = IntGen.class, conf = "1:3") int maxTasks) {
            Worker worker = CrewFixture.worker();
            worker.begin();
            return CrewFixture.claim(source, worker, maxTasks) == Claim.TASK ? worker.index() + "+" + worker.claimed() : "none";
        }

        @Operation
        public void close() {
            source.close();
        }

        @Operation
        public long claimed() {
            return source.claimed();
        }

        @Operation
        public long available() {
            return source.available();
        }

        @Operation
        public boolean exhausted() {
            return source.exhausted();
        }
    }

    public static class ListTasksSpec {
        private long next;
        private long end = TASKS;

        public String claim(int maxTasks) {
            long first = next;
            next = Math.max(next, Math.min(end, next + maxTasks));
            return next > first ? first + "+" + (next - first) : "none";
        }

        public void close() {
            end = Math.min(end, next);
        }

        public long claimed() {
            return next;
        }

        public long available() {
            return end - next;
        }

        public boolean exhausted() {
            return next == end;
        }
    }

    public static class IteratorTasks {
        private final Source source = new IteratorSource(IntStream.range(0, TASKS).iterator());

        /**
         * Retries until a task is claimed or none is left, because the sequential model cannot represent an iterator that another thread is
         * using.
         */
        @Operation
        public String claim() {
            Worker worker = CrewFixture.worker();
            while (true) {
                worker.begin();
                switch (CrewFixture.claim(source, worker, 1)) {
                    case TASK -> {
                        return worker.index() + ": " + worker.task();
                    }
                    case NONE -> {
                        return "none";
                    }
                    case NOT_NOW -> worker.end();
                }
            }
        }

        @Operation
        public boolean exhausted() {
            return source.exhausted();
        }
    }

    public static class IteratorTasksSpec {
        private int next;
        private boolean ended;

        public String claim() {
            ended = next == TASKS;
            return ended ? "none" : next + ": " + next++;
        }

        public boolean exhausted() {
            return ended;
        }
    }

    public static class Forks {
        private final AtomicInteger dropped = new AtomicInteger();
        private final ForkSource source = new ForkSource(task -> dropped.incrementAndGet());

        /** Keeps one fork running and the source sealed, so that no claim waits for a fork that is about to be added. */
        public Forks() {
            source.add(-1);
            claim();
            source.seal();
        }

        @Operation
        public void add(int task) {
            source.add(task);
        }

        @Operation
        public final String claim() {
            Worker worker = CrewFixture.worker();
            worker.begin();
            Claim claim = CrewFixture.claim(source, worker, 1);
            return claim == Claim.TASK ? worker.task().toString() : claim.toString();
        }

        @Operation
        public void close() {
            source.close();
        }

        /**
         * Checks that no fork is still queued after the source has closed. This is checked only once all calls to {@link #add} and
         * {@link #close} have returned, because the count may lag during those calls.
         */
        @Validate
        public void allWaitingForksAreDropped() {
            if (source.exhausted() && source.available() > 0) {
                throw new IllegalStateException("closed, but forks still wait; " + dropped + " were dropped");
            }
        }
    }

    public static class ForksSpec {
        private final Queue<Integer> waiting = new ArrayDeque<>();
        private boolean closed;

        public void add(int task) {
            if (!closed) {
                waiting.add(task);
            }
        }

        public String claim() {
            Integer task = waiting.poll();
            return task != null ? task.toString() : closed ? "NONE" : "NOT_NOW";
        }

        public void close() {
            closed = true;
            waiting.clear();
        }
    }

    public static class QuietForks {
        private static final String TASK = "task";

        private final ForkSource source = new ForkSource(task -> {});

        @Operation(nonParallelGroup = TASK)
        public void add() {
            source.add(TASK);
        }

        /** Finishes one of the added forks, if any is unfinished. */
        @Operation(nonParallelGroup = TASK)
        public void end() {
            if (!source.isQuiet()) {
                source.onEnded(TASK);
            }
        }

        @Operation
        public boolean isQuiet() {
            return source.isQuiet();
        }

        @Operation
        public void seal() {
            source.seal();
        }

        @Operation
        public boolean exhausted() {
            return source.exhausted();
        }
    }

    public static class QuietForksSpec {
        private int running;
        private boolean sealed;

        public void add() {
            running++;
        }

        public void end() {
            running = Math.max(0, running - 1);
        }

        public boolean isQuiet() {
            return running == 0;
        }

        public void seal() {
            sealed = true;
        }

        public boolean exhausted() {
            return sealed && isQuiet();
        }
    }

    public static class KeyedTasks {
        private static final int KEYS = 2;

        private final AtomicIntegerArray runs = new AtomicIntegerArray(TASKS);
        private final AtomicIntegerArray running = new AtomicIntegerArray(KEYS);
        private final Source source =
                new KeyedSource(new ListSource(IntStream.range(0, TASKS).boxed().toList()), KeyedTasks::keyOf, _ -> 1, TASKS);

        private static Integer keyOf(Object task) {
            return (Integer) task % KEYS;
        }

        /**
         * Runs the next task, retrying until a task is claimed or none is left. The loop terminates because a task is deferred only while
         * another task with the same key is running.
         */
        @Operation
        public String run() {
            Worker worker = CrewFixture.worker();
            while (true) {
                worker.begin();
                switch (CrewFixture.claim(source, worker, 1)) {
                    case TASK -> {
                        return run((KeyedSource.KeyedTask) worker.task());
                    }
                    case NONE -> {
                        return "none";
                    }
                    case NOT_NOW -> worker.end();
                }
            }
        }

        private String run(KeyedSource.KeyedTask held) {
            boolean once = runs.incrementAndGet((Integer) held.task()) == 1;
            boolean alone = running.incrementAndGet(keyOf(held.task())) == 1;
            running.decrementAndGet(keyOf(held.task()));
            TaskEndListener.of(source).onEnded(held);
            return once && alone ? "ran" : "ran twice, or at the same time as another task with its key";
        }

        @Operation
        public void close() {
            source.close();
        }
    }

    public static class KeyedTasksSpec {
        private int left = TASKS;

        public String run() {
            boolean any = left > 0;
            left -= any ? 1 : 0;
            return any ? "ran" : "none";
        }

        public void close() {
            left = 0;
        }
    }
}
