package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.channel.Case;
import dev.braid.channel.Channel;
import dev.braid.channel.Select;
import dev.braid.test.internal.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A seed determines how threads are interleaved, and the same seed reproduces that interleaving. */
class ScheduleTest {

    /** A block that must produce the same sequence of events whenever it runs with the same seed. */
    @FunctionalInterface
    interface Body {
        void run(FanOut policy) throws Exception;
    }

    static Stream<Body> bodies() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        return Stream.of(
                policy -> policy.map(tasks, task -> task),
                policy -> policy.map(tasks.iterator(), task -> task),
                policy -> policy.forEach(tasks, task -> Context.sleep(Duration.ofMillis(task % 7))),
                policy -> policy.withTimeout(Duration.ofMillis(3))
                        .forEach(tasks, task -> Context.sleep(Duration.ofMillis(task % 7))),
                policy -> policy.withoutInterrupts().withTaskTimeout(Duration.ofMillis(4))
                        .outcomes(tasks, task -> {
                            Context.sleep(Duration.ofMillis(task % 7));
                            return task;
                        }),
                policy -> policy.firstSuccess(tasks, task -> {
                    Thread.yield();
                    return FanOut.limit(2).map(List.of(1, 2, 3), inner -> inner + task);
                }),
                policy -> {
                    try (Stream<Integer> stream = policy.stream(tasks, task -> task)) {
                        assertThat(stream.limit(20)).hasSize(20);
                    }
                });
    }

    @ParameterizedTest
    @MethodSource("bodies")
    void events_are_reproducible_for_one_seed_and_vary_across_seeds(Body body) {
        Set<String> different = new HashSet<>();
        for (FanOut policy : List.of(FanOut.limit(3), FanOut.unlimited())) {
            for (long seed = 0; seed < 30; seed++) {
                String events = events(seed, policy, body);
                different.add(events);

                assertThat(events(seed, policy, body)).as("seed %d", seed).isEqualTo(events);
            }
        }
        assertThat(different).hasSizeGreaterThan(2);
    }

    @Test
    void select_makes_the_same_choices_with_the_same_seed() throws InterruptedException {
        Set<List<String>> different = new HashSet<>();
        for (long seed = 0; seed < 10; seed++) {
            List<String> choices = choices(seed);
            different.add(choices);

            assertThat(choices(seed)).as("seed %d", seed).isEqualTo(choices);
        }
        assertThat(different).hasSizeGreaterThan(2);
    }

    /** Selects among ready channels, alternately on the calling thread and in a task, and returns the choices. */
    private static List<String> choices(long seed) throws InterruptedException {
        List<Channel<String>> ready = Stream.of("a", "b", "c").map(name -> {
            Channel<String> channel = Channel.unlimited();
            IntStream.range(0, 20).forEach(_ -> channel.trySend(name));
            return channel;
        }).toList();
        List<String> choices = new ArrayList<>();
        VirtualTime.withSeed(seed).run(() -> {
            for (int i = 0; i < 10; i++) {
                choices.add(choose(ready));
                FanOut.limit(1).forEach(List.of(i), _ -> choices.add(choose(ready)));
            }
        });
        return choices;
    }

    private static String choose(List<Channel<String>> ready) throws InterruptedException {
        return Select.select(
                Case.receive(ready.get(0), name -> name),
                Case.receive(ready.get(1), name -> name),
                Case.receive(ready.get(2), name -> name));
    }

    /**
     * Runs without observers need their own test, because only such runs claim tasks in batches. The batch size depends on how fast a
     * thread's tasks finish.
     */
    @Test
    void the_same_seed_gives_the_same_order_of_short_tasks_without_observers() throws InterruptedException {
        Set<List<Integer>> orders = new HashSet<>();
        for (long seed = 0; seed < 50; seed++) {
            List<Integer> order = order(seed, 1_000);
            orders.add(order);

            assertThat(order(seed, 1_000)).as("seed %d", seed).isEqualTo(order);
            assertThat(order).hasSize(1_000).doesNotHaveDuplicates();
        }
        assertThat(orders).hasSizeGreaterThan(45);
    }

    @Test
    void different_seeds_produce_all_six_orders_of_three_nonblocking_tasks() throws InterruptedException {
        Set<List<Integer>> orders = new HashSet<>();
        for (long seed = 0; seed < 2_000; seed++) {
            orders.add(order(seed, 3));
        }

        assertThat(orders).hasSize(6);
    }

    private static List<Integer> order(long seed, int tasks) throws InterruptedException {
        List<Integer> order = new ArrayList<>();
        VirtualTime.withSeed(seed)
                .run(() -> FanOut.unlimited().forEach(IntStream.range(0, tasks).boxed().toList(), order::add));
        return order;
    }

    private static String events(long seed, FanOut policy, Body body) {
        var observer = new RecordingObserver();
        Throwable thrown = catchThrowable(() -> VirtualTime.withSeed(seed).run(() -> body.run(policy.withObserver(observer))));
        return observer + "\n" + thrown;
    }

    @Test
    void a_failure_includes_instructions_to_reproduce_it() {
        Throwable thrown = catchThrowable(() -> VirtualTime.withSeed(-2).run(() -> {
            throw new IOException("broken");
        }));

        assertThat(thrown.getSuppressed()).singleElement().satisfies(note -> assertThat(note)
                .hasMessage("virtual time, seed 0xfffffffffffffffe; reproduce with -Dbraid.seed=0xfffffffffffffffe,"
                        + " or VirtualTime.withSeed(0xfffffffffffffffeL)"));
    }

    @Test
    void explore_finds_a_failing_schedule_and_its_seed_reproduces_the_failure() {
        Throwable thrown = catchThrowable(() -> VirtualTime.explore(10_000, ScheduleTest::failsInSomeOrders));

        long seed = Seeds.parse("braid.seed", thrown.getSuppressed()[0].toString().replaceAll(".*seed=(0x[0-9a-f]+),.*", "$1")).orElseThrow();
        assertThat(thrown).isInstanceOf(AssertionError.class).hasMessage("2, 1, 0");
        assertThatThrownBy(() -> VirtualTime.withSeed(seed).run(ScheduleTest::failsInSomeOrders))
                .isInstanceOf(AssertionError.class)
                .hasMessage("2, 1, 0");
        assertThat(LongStream.range(0, 100).filter(other -> catchThrowable(
                        () -> VirtualTime.withSeed(other).run(ScheduleTest::failsInSomeOrders)) != null))
                .as("seeds from 0 to 99 that fail")
                .hasSizeLessThan(50);
    }

    private static void failsInSomeOrders() throws InterruptedException {
        List<Integer> order = new ArrayList<>();
        FanOut.unlimited().forEach(List.of(0, 1, 2), order::add);
        if (order.equals(List.of(2, 1, 0))) {
            throw new AssertionError("2, 1, 0");
        }
    }

    @Test
    void explore_stops_at_the_first_failing_schedule() {
        int[] runs = new int[1];

        assertThatThrownBy(() -> VirtualTime.explore(100, () -> {
                    if (++runs[0] == 7) {
                        throw new IOException("the seventh");
                    }
                }))
                .hasMessage("the seventh");
        assertThat(runs[0]).isEqualTo(7);
    }

    @Test
    void the_seed_system_property_applies_only_to_runs_without_an_explicit_seed() throws InterruptedException {
        System.setProperty("braid.seed", "0x5eed");
        try {
            assertThat(Seeds.ofSchedule("any")).isEqualTo(0x5eed);
            assertThat(VirtualTime.schedules(100)).containsExactly(new Schedule(0x5eed));
            assertThat(VirtualTime.withSeed(1)).isEqualTo(new Schedule(1));
        } finally {
            System.clearProperty("braid.seed");
        }
        assertThat(VirtualTime.schedules(100)).doesNotHaveDuplicates().hasSize(100);
    }

    @Test
    void a_printed_seed_can_be_parsed() {
        for (long seed : new long[] {0, 1, -1, Long.MIN_VALUE, Long.MAX_VALUE, 0x5eed}) {
            assertThat(Seeds.parse("braid.seed", new Schedule(seed).toString())).contains(seed);
            assertThat(Seeds.parse("braid.seed", " " + seed)).contains(seed);
        }
        assertThat(Seeds.parse("braid.seed", null)).isEmpty();
        assertThat(Seeds.parse("braid.seed", " ")).isEmpty();
        assertThatThrownBy(() -> Seeds.parse("braid.seed", "0xseed"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("-Dbraid.seed=0xseed: not a seed; use hexadecimal as printed, such as 0x5eed, or decimal");
    }

    @Test
    void zero_schedules_are_rejected() {
        assertThatThrownBy(() -> VirtualTime.explore(0, () -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("VirtualTime.schedules(0): the number of schedules must be at least 1");
    }
}
