package dev.braid.pipeline.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.pipeline.random.Graph.Stage;
import dev.braid.pipeline.random.Scenario.Cancellation;
import dev.braid.pipeline.random.Scenario.Sink;
import dev.braid.test.internal.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs random pipelines under random thread schedules. Checks that the results are correct and that guarantees P1 to P10 hold, no matter
 * how the runs terminate.
 *
 * <p>A seed determines the pipeline and the schedule. The {@link ScenarioGenerator} creates a {@link Scenario} from the seed, the {@link
 * ScenarioRunner} runs the scenario in virtual time, and the {@link ReferenceModel} computes the expected output. A failure prints the seed
 * and the smallest pipeline that still fails.
 *
 * <pre>
 *   -Dbraid.property.tries=100000    more pipelines
 *   -Dbraid.property.seed=42         only this seed, or consecutive seeds starting here if tries is also set
 * </pre>
 */
class RandomPipelinesTest {

    private static final Optional<Long> SEED = Optional.ofNullable(Long.getLong("braid.property.seed"));
    private static final int TRIES = Integer.getInteger("braid.property.tries", SEED.isPresent() ? 1 : 4_000);

    /** The number of schedules to try when checking whether a shrunken pipeline still fails. */
    private static final int SCHEDULES = 5;

    private static final int SHRINKS = 2_000;

    private static final Stage MAP_ERROR = new Stage.FailureStage(Stage.FailureStage.Form.MAP_ERROR, Fn.plain(2));

    @Test
    @Timeout(3_600)
    void P1_to_P10_hold_for_random_pipelines_and_their_results_match_the_reference_model() {
        long first = SEED.orElseGet(() -> Seeds.derive("pipelines"));
        for (long seed = first; seed < first + TRIES; seed++) {
            Scenario scenario = ScenarioGenerator.of(seed);
            List<String> violations = ScenarioRunner.violations(scenario);
            if (!violations.isEmpty()) {
                throw new AssertionError(report(seed, scenario, violations));
            }
        }
    }

    /** The reader of a branch reports the deadlock, so the exception passes through the stages of that branch. */
    @Test
    void a_mapError_in_a_branch_may_translate_the_report_of_a_deadlock() {
        var split = new Stage.Split(true, Fn.plain(3), List.of(MAP_ERROR), List.of(), Graph.JoinKind.CONCAT);

        assertThat(violations(split)).isEmpty();
    }

    /** The reader in the cycle is waiting for a parallel stage, where it cannot be failed. The reader of the buffer is failed instead. */
    @Test
    void the_report_of_a_deadlock_may_bypass_a_mapError_after_the_join() {
        var parallel = new Stage.Parallel(Stage.Parallel.Order.INPUT, 1, 0, 1, 0, Fn.plain(4));
        var split = new Stage.Split(true, Fn.plain(3), List.of(parallel), List.of(), Graph.JoinKind.CONCAT);

        assertThat(violations(split, MAP_ERROR, new Stage.CountStage(Stage.CountStage.Form.BUFFER, 3))).isEmpty();
    }

    /** Runs {@code stages} on more elements than a branch can buffer. */
    private static List<String> violations(Stage... stages) {
        List<Integer> values = IntStream.range(0, 300).boxed().toList();
        var source = new Graph.Source(Graph.Source.Kind.COLLECTION, values, -1, Fn.plain(1), Graph.ResourceUse.NO_RESOURCE);
        var sink = new Sink(Sink.Form.FOR_EACH, Fn.plain(0), Integer.MAX_VALUE);
        var scenario = new Scenario(new Graph(source, List.of(stages)), sink, new Cancellation(Cancellation.By.NOBODY, 0), 0);
        return ScenarioRunner.runOnSchedules(scenario, 25);
    }

    static String report(long seed, Scenario scenario, List<String> violations) {
        Scenario smallest = smallest(scenario);
        return """
                the pipeline of seed %1$d is wrong; repeat it with -Dbraid.property.seed=%1$d
                %2$s
                the pipeline:
                %3$s
                the smallest pipeline:
                %4$s
                its violations:
                %5$s"""
                .formatted(
                        seed,
                        String.join("\n", violations),
                        scenario,
                        smallest,
                        String.join("\n", ScenarioRunner.runOnSchedules(smallest, SCHEDULES)));
    }

    /** Shrinks the scenario repeatedly, and returns the smallest version found that still fails. */
    private static Scenario smallest(Scenario failing) {
        Scenario smallest = failing;
        for (int left = SHRINKS; left > 0; left--) {
            Optional<Scenario> smaller = smaller(smallest)
                    .filter(one -> !ScenarioRunner.runOnSchedules(one, SCHEDULES).isEmpty())
                    .findFirst();
            if (smaller.isEmpty()) {
                break;
            }
            smallest = smaller.get();
        }
        return smallest;
    }

    private static Stream<Scenario> smaller(Scenario scenario) {
        Sink sink = scenario.sink();
        Stream<Scenario> simpler = Stream.of(
                        new Scenario(
                                scenario.graph(), sink, new Cancellation(Cancellation.By.NOBODY, 0), scenario.schedule()),
                        new Scenario(
                                scenario.graph(),
                                new Sink(Sink.Form.FOR_EACH, Fn.plain(0), Integer.MAX_VALUE),
                                scenario.cancellation(),
                                scenario.schedule()))
                .filter(other -> !other.equals(scenario));
        return Stream.concat(smaller(scenario.graph()).map(scenario::with), simpler);
    }

    private static Stream<Graph> smaller(Graph graph) {
        Graph.Source source = graph.source();
        Stream<Graph> sources = Stream.of(source.values().size() / 2, source.values().size() - 1)
                .filter(size -> size >= 0)
                .map(size -> new Graph.Source(
                        source.kind(),
                        source.values().subList(0, size),
                        Math.min(source.failsAt(), size),
                        source.fn(),
                        source.resourceUse()))
                .map(other -> new Graph(other, graph.stages()));
        Stream<Graph> plain = source.resourceUse() == Graph.ResourceUse.NO_RESOURCE && source.kind() == Graph.Source.Kind.COLLECTION
                ? Stream.of()
                : Stream.of(new Graph(
                        new Graph.Source(Graph.Source.Kind.COLLECTION, source.values(), -1, source.fn(), Graph.ResourceUse.NO_RESOURCE),
                        graph.stages()));
        return Stream.of(smaller(graph.stages()).map(stages -> new Graph(source, stages)), plain, sources).flatMap(all -> all);
    }

    private static Stream<List<Stage>> smaller(List<Stage> stages) {
        List<List<Stage>> all = new ArrayList<>();
        for (int i = 0; i < stages.size(); i++) {
            List<Stage> without = new ArrayList<>(stages);
            without.remove(i);
            all.add(without);
        }
        Stream<List<Stage>> within = Stream.iterate(0, i -> i < stages.size(), i -> i + 1)
                .flatMap(i -> smaller(stages.get(i)).map(stage -> {
                    List<Stage> other = new ArrayList<>(stages);
                    other.set(i, stage);
                    return other;
                }));
        return Stream.concat(all.stream(), within);
    }

    private static Stream<Stage> smaller(Stage stage) {
        return switch (stage) {
            case Stage.Join(Graph.JoinKind joinKind, Graph other, Fn fn) ->
                smaller(other).map(graph -> new Stage.Join(joinKind, graph, fn));
            case Stage.Split(boolean broadcast, Fn fn, List<Stage> first, List<Stage> second, Graph.JoinKind joinKind) -> Stream.concat(
                    smaller(first).map(one -> new Stage.Split(broadcast, fn, one, second, joinKind)),
                    smaller(second).map(one -> new Stage.Split(broadcast, fn, first, one, joinKind)));
            case Stage.UniformBranches(boolean balance, int n, Fn fn, List<Stage> branch) ->
                smaller(branch).map(one -> new Stage.UniformBranches(balance, n, fn, one));
            default -> Stream.of();
        };
    }
}
