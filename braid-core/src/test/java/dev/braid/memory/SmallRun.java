package dev.braid.memory;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.channel.Case;
import dev.braid.channel.Channel;
import dev.braid.channel.Select;
import dev.braid.channel.Sender;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Braid calls with only a few tasks. Each call checks its own result. */
public enum SmallRun implements Callable<@Nullable Object> {
    MAP {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.limit(2).map(NUMBERS, i -> i));
        }
    },
    MAP_OF_AN_ITERATOR {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.unlimited().map(NUMBERS.iterator(), i -> i));
        }
    },
    FOR_EACH_WHERE_ONE_FAILS {
        @Override
        public @Nullable Object call() throws Exception {
            FanOut.unlimited().forEach(NUMBERS, failSecondTask());
            throw new AssertionError("the call returned normally although a task should have failed");
        }
    },
    OUTCOMES_IN_PART {
        @Override
        public @Nullable Object call() throws Exception {
            List<Outcome<Integer>> outcomes = FanOut.limit(2).outcomes(NUMBERS.iterator(), SmallRun::failForOne);
            return requireEqual(NUMBERS.size(), outcomes.size());
        }
    },
    COLLECT {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.limit(2).collect(NUMBERS, i -> i, Collectors.toList()));
        }
    },
    FIRST_SUCCESS {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(3, FanOut.unlimited().firstSuccess(NUMBERS, i -> {
                if (i != 3) {
                    untilCancelled();
                }
                return i;
            }));
        }
    },
    QUORUM {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(2, FanOut.limit(2).quorum(2, NUMBERS.iterator(), SmallRun::failForOne).size());
        }
    },
    STREAM {
        @Override
        public @Nullable Object call() {
            try (var results = FanOut.limit(2).stream(NUMBERS, i -> i)) {
                return requireEqual(NUMBERS, results.sorted().toList());
            }
        }
    },
    STREAM_THAT_IS_CLOSED_BEFORE_ITS_END {
        @Override
        public @Nullable Object call() {
            try (var results = FanOut.limit(2).stream(NUMBERS.iterator(), i -> i)) {
                return results.findFirst().orElseThrow();
            }
        }
    },
    SCOPE {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(3, FanOut.limit(2).scope(scope -> {
                var one = scope.fork(() -> 1);
                var two = scope.fork(() -> scope.fork(() -> 2));
                scope.join();
                scope.join();
                return one.get() + two.get().get();
            }));
        }
    },
    SCOPE_WHOSE_BLOCK_FAILS {
        @Override
        public @Nullable Object call() throws Exception {
            return FanOut.limit(2).<@Nullable Object, Exception>scope(scope -> {
                for (int i = 0; i < 4; i++) {
                    scope.forkRun(SmallRun::untilCancelled);
                }
                throw new IOException("as expected");
            });
        }
    },
    PERMITS {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.unlimited().withPermits(SHARED_PERMITS).map(NUMBERS, i -> i));
        }
    },
    PERMITS_WHERE_ONE_FAILS {
        @Override
        public @Nullable Object call() throws Exception {
            FanOut.unlimited().withPermits(SHARED_PERMITS).forEach(NUMBERS, failSecondTask());
            throw new AssertionError("the call returned normally although a task should have failed");
        }
    },
    PERMITS_OF_A_CALL {
        @Override
        public @Nullable Object call() throws Exception {
            return SHARED_PERMITS.call(() -> requireEqual(NUMBERS, FanOut.limit(2).map(NUMBERS, i -> i)));
        }
    },
    RATE {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.unlimited().withRate(FAST_RATE).map(NUMBERS, i -> i));
        }
    },
    RETRY {
        @Override
        public @Nullable Object call() throws Exception {
            var failed = new boolean[NUMBERS.size()];
            return requireEqual(NUMBERS, FanOut.limit(2).withRetry(Retry.times(2).on(IOException.class)).map(NUMBERS, i -> {
                if (!failed[i]) {
                    failed[i] = true;
                    throw new IOException("as expected");
                }
                return i;
            }));
        }
    },
    TASK_TIMEOUT {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.limit(2).withTaskTimeout(ofHours(1)).map(NUMBERS, i -> i));
        }
    },
    TASK_TIMEOUT_THAT_PASSES {
        @Override
        public @Nullable Object call() throws Exception {
            FanOut.limit(2).withTaskTimeout(ofMillis(1)).forEach(NUMBERS, i -> untilCancelled());
            throw new AssertionError("the call returned normally despite the task timeout");
        }
    },
    HEDGE {
        @Override
        public @Nullable Object call() throws Exception {
            var second = new CountDownLatch(2);
            return requireEqual(List.of(7), FanOut.limit(2).withHedge(Hedge.after(ofMillis(1))).map(List.of(7), i -> {
                second.countDown();
                second.await();
                return i;
            }));
        }
    },
    DEADLINE {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.limit(2).withTimeout(ofHours(1)).map(NUMBERS, i -> i));
        }
    },
    DEADLINE_THAT_PASSES {
        @Override
        public @Nullable Object call() throws Exception {
            FanOut.limit(2).withTimeout(ofMillis(1)).forEach(NUMBERS, i -> untilCancelled());
            throw new AssertionError("the call returned normally despite the deadline");
        }
    },
    CANCELLED_FROM_OUTSIDE {
        @Override
        public @Nullable Object call() throws Exception {
            var context = Context.current().withCancel();
            return context.call(() -> {
                FanOut.unlimited().forEach(NUMBERS, i -> {
                    if (i == 1) {
                        context.cancel(new IOException("as expected"));
                    }
                    untilCancelled();
                });
                throw new AssertionError("the call returned normally although its context was cancelled");
            });
        }
    },
    NESTED {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(
                    NUMBERS,
                    FanOut.limit(2).map(NUMBERS, i -> FanOut.limit(2).map(List.of(i, i), j -> j).getFirst()));
        }
    },
    LIMIT_PER_KEY {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.limit(3).withLimitPer((Integer i) -> i % 2, 1).map(NUMBERS, i -> i));
        }
    },
    LIMIT_PER_KEY_OF_AN_ITERATOR_WHERE_ONE_FAILS {
        @Override
        public @Nullable Object call() throws Exception {
            FanOut.limit(2).withLimitPer((Integer i) -> i == 2, 1).forEach(NUMBERS.iterator(), i -> {
                if (i == 2) {
                    throw new IOException("as expected");
                }
                untilCancelled();
            });
            throw new AssertionError("the call returned normally although a task should have failed");
        }
    },
    ALL {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(3, FanOut.unlimited().all(() -> 1, () -> 2, Integer::sum));
        }
    },
    OBSERVED {
        @Override
        public @Nullable Object call() throws Exception {
            var policy = FanOut.limit(2).withObserver(new Observer() {}).withRetry(Retry.times(1));
            return requireEqual(NUMBERS, policy.map(NUMBERS, i -> i));
        }
    },
    SCOPE_WITH_A_LIMIT_PER_KEY {
        @Override
        public @Nullable Object call() throws Exception {
            return FanOut.limit(3).withLimitPer((Integer i) -> i % 2, 1).<@Nullable Object, Exception>scope(scope -> {
                for (int i = 0; i < 6; i++) {
                    scope.fork(i, j -> j);
                }
                scope.join();
                scope.forkRun(7, i -> untilCancelled());
                scope.forkRun(9, i -> untilCancelled());
                throw new IOException("as expected");
            });
        }
    },
    SELECT {
        @Override
        public @Nullable Object call() throws Exception {
            Channel<Integer> one = Channel.rendezvous();
            Channel<Integer> other = Channel.buffered(1);
            return requireEqual(12, FanOut.unlimited().<Integer, Exception>scope(scope -> {
                scope.forkRun(() -> sendAll(one));
                scope.forkRun(() -> sendAll(other));
                int sum = 0;
                for (int i = 0; i < 2 * NUMBERS.size(); i++) {
                    sum += Select.select(Case.receive(one, n -> n), Case.receive(other, n -> n));
                }
                return sum;
            }));
        }

        private void sendAll(Sender<Integer> channel) throws InterruptedException {
            for (int number : NUMBERS) {
                channel.send(number);
            }
        }
    },
    FOR_COMPUTING {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(NUMBERS, FanOut.limit(2).forComputing().map(NUMBERS, i -> {
                Context.current().throwIfCancelled();
                return i;
            }));
        }
    },
    INTERRUPTING_BLOCK {
        @Override
        public @Nullable Object call() throws Exception {
            return FanOut.unlimited().interruptingBlock().<@Nullable Object, Exception>scope(scope -> {
                scope.forkRun(1, SmallRun::failForOne);
                untilCancelled();
                throw new AssertionError("the block was not interrupted");
            });
        }
    };

    static final List<Integer> NUMBERS = List.of(0, 1, 2, 3);

    private static final Permits SHARED_PERMITS = Permits.of(2);
    private static final Rate FAST_RATE = Rate.of(1_000, ofSeconds(1)).burst(4);

    /** The number of pipeline resources that are currently open. */
    static final AtomicInteger OPEN_RESOURCES = new AtomicInteger();

    /** Describes any live runs, unreleased permits and open resources. Returns an empty string if nothing has leaked. */
    public static String findLeftovers() {
        List<String> leftovers = new ArrayList<>();
        FanOut.running().forEach(run -> leftovers.add(run.toString()));
        if (SHARED_PERMITS.available() != SHARED_PERMITS.total() || SHARED_PERMITS.waiting() != 0) {
            leftovers.add(SHARED_PERMITS.available() + " of " + SHARED_PERMITS.total() + " permits are available, and "
                    + SHARED_PERMITS.waiting() + " requests wait");
        }
        if (OPEN_RESOURCES.get() != 0) {
            leftovers.add(OPEN_RESOURCES.get() + " resources are open");
        }
        return String.join("\n", leftovers);
    }

    static Object requireEqual(Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError("not " + expected + " but " + actual);
        }
        return actual;
    }

    static int failForOne(int number) throws IOException {
        if (number == 1) {
            throw new IOException("as expected");
        }
        return number;
    }

    /** Returns a function that throws in the second task that starts. Every other task blocks until it is cancelled. */
    private static TaskConsumer<Integer, Exception> failSecondTask() {
        var begun = new AtomicInteger();
        return i -> {
            if (begun.incrementAndGet() == 2) {
                throw new IOException("as expected");
            }
            untilCancelled();
        };
    }

    private static void untilCancelled() throws InterruptedException {
        new CountDownLatch(1).await();
    }
}
