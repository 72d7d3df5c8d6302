package dev.braid.internal.fanin;

import dev.braid.FanOut;
import dev.braid.internal.context.Failures;
import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.plan.Policy;
import dev.braid.verification.Linearizability;
import dev.braid.verification.support.StacklessException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the window, the array of results and the list of failures with sequential models. */
class FanInLincheckTest {

    private static final int WINDOW = 2;

    @Test
    void P8_claims_bounded_by_a_window_are_linearizable() {
        Linearizability.check(WindowClaims.class, WindowClaimsSpec.class);
    }

    @Test
    void P12_the_array_keeps_every_result_while_it_grows() {
        // Use only the model checker. On real threads, results are guaranteed to be visible only after a join, which this test does not
        // perform.
        Linearizability.checkModel(GrowingArray.class, GrowingArraySpec.class);
    }

    @Test
    void P2_later_failures_are_kept_in_order_up_to_the_limit() {
        Linearizability.check(SuppressedFailures.class, SuppressedFailuresSpec.class);
    }

    public static class WindowClaims {
        private final Window window = Policy.planOf(FanOut.limit(2).withWindow(WINDOW)).newWindow();
        private final ListSource tasks = new ListSource(Arrays.asList(new Object[1_000]));

        public WindowClaims() {
            tasks.boundBy(window);
        }

        @Operation
        public boolean claim() {
            return tasks.claim(new Worker() {}, 1) == Claim.TASK;
        }

        @Operation(nonParallelGroup = "consumer")
        public void deliver() {
            window.countDelivered();
        }
    }

    public static class WindowClaimsSpec {
        private int held;

        public boolean claim() {
            boolean room = held < WINDOW;
            held += room ? 1 : 0;
            return room;
        }

        public void deliver() {
            held--;
        }
    }

    public static class GrowingArray {
        static final int DISTANCE = 700;

        private final ResultArray results = new ResultArray(OptionalLong.empty());

        @Operation
        public void set(@Param(gen = IntGen.class, conf = "0:5") int position, int value) {
            results.set((long) position * DISTANCE, value);
        }

        @Operation
        public @Nullable Object get(@Param(gen = IntGen.class, conf = "0:5") int position) {
            int index = position * DISTANCE;
            return results.toList(index + 1).get(index);
        }
    }

    public static class GrowingArraySpec {
        private final Map<Integer, Integer> values = new HashMap<>();

        public void set(int position, int value) {
            values.put(position, value);
        }

        public @Nullable Object get(int position) {
            return values.get(position);
        }
    }

    public static class SuppressedFailures {
        static final int MAX = Failures.MAX_SUPPRESSED;
        static final int BEFORE = MAX - 2;

        private final Failures failures = new Failures();

        public SuppressedFailures() {
            for (int i = 0; i < BEFORE; i++) {
                failures.add(new StacklessException("before"));
            }
        }

        @Operation
        public void add(int name) {
            failures.add(new StacklessException(String.valueOf(name)));
        }

        @Operation
        public List<String> all() {
            List<String> names = new ArrayList<>();
            List<Throwable> all = failures.all();
            for (Throwable each : all.subList(BEFORE, all.size())) {
                names.add(String.valueOf(each.getMessage()));
            }
            return names;
        }
    }

    public static class SuppressedFailuresSpec {
        private final List<String> names = new ArrayList<>();

        public void add(int name) {
            if (names.size() < SuppressedFailures.MAX - SuppressedFailures.BEFORE) {
                names.add(String.valueOf(name));
            }
        }

        public List<String> all() {
            return List.copyOf(names);
        }
    }
}
