package dev.braid.test;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Observer.StageWaits;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/** Tests the stage wait times and task keys that are reported to observers. */
class ObservedStagesTest {

    private static final List<Integer> ELEMENTS = IntStream.range(0, 1_000).boxed().toList();

    private final Map<String, StageWaits> stages = new ConcurrentHashMap<>();
    private final Queue<String> keys = new ConcurrentLinkedQueue<>();

    private final FanOut policy = FanOut.limit(2).withWindow(4).withObserver(new Observer() {
        @Override
        public OfRun observe(Run run) {
            return new OfRun() {
                @Override
                public void stageStarted(StageWaits waits) {
                    stages.put(run.name(), waits);
                }

                @Override
                public OfTask taskStarted(Task task) {
                    return new OfTask() {
                        @Override
                        public void keyed(String key) {
                            keys.add(task.index() + ": " + key);
                        }
                    };
                }
            };
        }
    });

    private static int work(int element, int millis) throws InterruptedException {
        Context.sleep(ofMillis(millis));
        return element;
    }

    private StageWaits stage(String name) {
        return Objects.requireNonNull(stages.get(name));
    }

    /** Returns how long a stage waited for input and for output, each in tenths of the total elapsed time. */
    private List<Long> tenths(String name) {
        return List.of(tenths(stage(name).forInput()), tenths(stage(name).forOutput()));
    }

    private static long tenths(Duration time) {
        return Math.round(10.0 * time.toNanos() / VirtualTime.elapsed().toNanos());
    }

    @VirtualTimeTest
    void a_slow_stage_makes_the_previous_stage_wait_for_output_and_the_next_stage_wait_for_input() throws Exception {
        Pipeline.from(ELEMENTS)
                .parallel(policy.withName("before"), element -> work(element, 1))
                .parallel(policy.withName("slow"), element -> work(element, 50))
                .parallel(policy.withName("after"), element -> work(element, 1))
                .toList();

        assertThat(List.of(tenths("before"), tenths("slow"), tenths("after"))).containsExactly(List.of(0L, 10L), List.of(0L, 0L), List.of(10L, 0L));
        assertThat(stages.values()).extracting(StageWaits::pipeline).containsOnly(stage("slow").pipeline());
    }

    @VirtualTimeTest
    void a_stage_waits_for_a_slow_sink() throws Exception {
        Pipeline.from(ELEMENTS).parallel(policy.withName("last"), element -> work(element, 1)).forEach(element -> work(element, 50));

        assertThat(tenths("last")).containsExactly(0L, 10L);
    }

    @VirtualTimeTest
    void a_slow_task_makes_an_ordered_stage_block_on_its_window() throws Exception {
        Pipeline.from(ELEMENTS).parallel(policy.withName("ordered"), element -> work(element, element % 40 == 0 ? 1_000 : 1)).count();

        assertThat(tenths(stage("ordered").forWindow())).isEqualTo(10);
        assertThat(tenths("ordered")).containsExactly(0L, 0L);
    }

    @VirtualTimeTest
    void time_blocked_on_the_window_is_reported_even_if_the_deadline_passes() {
        assertThatThrownBy(() -> Pipeline.from(ELEMENTS)
                .parallel(policy.withName("hung"), element -> work(element, element == 20 ? 60_000 : 1))
                .under(FanOut.unlimited().withTimeout(Duration.ofSeconds(4)))
                .count()).isInstanceOf(DeadlineExceededException.class);

        assertThat(tenths(stage("hung").forWindow())).isEqualTo(10);
    }

    @VirtualTimeTest
    void time_blocked_on_the_window_is_reported_even_if_the_slow_task_fails() {
        assertThatThrownBy(() -> Pipeline.from(ELEMENTS).parallel(policy.withName("failing"), element -> {
            if (work(element, element == 20 ? 4_000 : 1) == 20) {
                throw new IllegalStateException("no answer");
            }
            return element;
        }).count()).hasMessage("no answer");

        assertThat(tenths(stage("failing").forWindow())).isEqualTo(10);
    }

    @VirtualTimeTest
    void unordered_stages_and_stages_that_wait_for_their_neighbors_are_not_blocked_on_their_windows() throws Exception {
        Pipeline.from(ELEMENTS)
                .parallel(policy.withName("before"), element -> work(element, 1))
                .parallelUnordered(policy.withName("unordered"), element -> work(element, element % 40 == 0 ? 1_000 : 1))
                .parallelPer(_ -> "one key", policy.withName("keyed"), element -> work(element, 50))
                .parallel(policy.withName("after"), element -> element)
                .count();

        assertThat(stages.values()).extracting(waits -> tenths(waits.forWindow())).containsExactly(0L, 0L, 0L, 0L);
    }

    @VirtualTimeTest
    void each_pipeline_has_its_own_ID_and_a_plain_run_is_not_reported_as_a_stage() throws Exception {
        Pipeline.from(List.of(1)).parallel(policy.withName("one"), element -> element).toList();
        Pipeline.from(List.of(1)).parallel(policy.withName("other"), element -> element).toList();
        policy.withName("plain").map(List.of(1), element -> element);

        assertThat(stages).containsOnlyKeys("one", "other");
        assertThat(stage("one").pipeline()).isNotEqualTo(stage("other").pipeline());
    }

    @VirtualTimeTest
    void by_default_a_key_is_reported_only_if_it_is_an_enum_constant() throws Exception {
        policy.withLimitPer((Integer number) -> number == 0 ? "ada" : DayOfWeek.of(number), 1).map(List.of(0, 7), number -> number);

        assertThat(keys).containsExactly("1: SUNDAY");
    }
}
