package dev.braid.pipeline.random;

import dev.braid.pipeline.random.Graph.JoinKind;
import dev.braid.pipeline.random.Graph.ResourceUse;
import dev.braid.pipeline.random.Graph.Source;
import dev.braid.pipeline.random.Graph.Stage;
import dev.braid.pipeline.random.Scenario.Cancellation;
import dev.braid.pipeline.random.Scenario.Sink;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Generates a scenario deterministically from a seed. */
final class ScenarioGenerator {

    private final Random random;

    /** The percentage of functions that may fail. */
    private final int failing;

    private final int sleeping;
    private final int lengthy;
    private int functions;
    private boolean retrying;
    private int sources;

    private ScenarioGenerator(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        failing = chance(50) ? 0 : 30;
        sleeping = chance(30) ? 0 : 40;
        lengthy = chance(90) ? 0 : 30;
    }

    static Scenario of(long seed) {
        ScenarioGenerator generator = new ScenarioGenerator(seed);
        Sink sink = generator.sink();
        Cancellation cancellation = generator.cancellation(sink);
        // Disable retries under a deadline, because a retry that would start after the deadline is skipped.
        generator.retrying = cancellation.by() != Cancellation.By.DEADLINE;
        return new Scenario(generator.graph(2), sink, cancellation, seed);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private int between(int minValue, int maxValue) {
        return minValue + random.nextInt(maxValue - minValue + 1);
    }

    private <T> T any(T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    // Functions

    private Fn fn() {
        return fn(chance(failing) ? between(3, 20) : 0, 0);
    }

    private Fn fn(int fails, int flaky) {
        return new Fn(
                ++functions,
                fails,
                chance(sleeping) ? between(10, 60) : 0,
                flaky,
                chance(70) ? Fn.OnInterrupt.ENDS : any(Fn.OnInterrupt.values()));
    }

    // Graphs

    private Graph graph(int depth) {
        return new Graph(source(), stages(depth, depth == 2 ? 6 : 3));
    }

    private Source source() {
        Source.Kind kind = any(Source.Kind.values());
        int first = 1_000 * ++sources;
        int length = chance(lengthy) && kind != Source.Kind.TICKS ? between(250, 600) : chance(80) ? between(0, 12) : between(0, 40);
        List<Integer> values = IntStream.range(first, first + length).boxed().toList();
        boolean fails = chance(failing / 2) && kind != Source.Kind.TICKS && kind != Source.Kind.COLLECTION;
        ResourceUse resourceUse = chance(60) ? ResourceUse.NO_RESOURCE
                : chance(80) || failing == 0 ? ResourceUse.CLOSES : any(ResourceUse.values());
        return new Source(kind, values, fails ? between(0, length) : -1, fn(0, 0), resourceUse);
    }

    private List<Stage> stages(int depth, int maxStages) {
        List<Stage> stages = new ArrayList<>();
        int number = between(0, maxStages);
        for (int i = 0; i < number; i++) {
            stages.add(stage(depth));
        }
        return stages;
    }

    private Stage stage(int depth) {
        return switch (random.nextInt(depth > 0 ? 11 : 7)) {
            case 0, 1 -> new Stage.Each(any(Stage.Each.Form.values()), fn());
            case 2, 3 -> counting();
            case 4 -> timed();
            case 5 -> failed();
            case 6, 7 -> parallel();
            case 8 -> new Stage.Join(any(JoinKind.values()), graph(depth - 1), fn());
            case 9 -> new Stage.Split(chance(50), fn(), stages(depth - 1, 2), stages(depth - 1, 2), any(JoinKind.values()));
            default -> new Stage.UniformBranches(chance(50), between(1, 4), fn(), branch());
        };
    }

    /** Creates stages whose result does not depend on the order of elements. */
    private List<Stage> branch() {
        List<Stage> stages = new ArrayList<>();
        int number = between(0, 3);
        for (int i = 0; i < number; i++) {
            stages.add(switch (random.nextInt(8)) {
                case 0 -> new Stage.Each(Stage.Each.Form.MAP, fn());
                case 1 -> new Stage.Each(Stage.Each.Form.FILTER, fn());
                case 2 -> new Stage.Each(Stage.Each.Form.FLAT_MAP, fn());
                case 3 -> new Stage.CountStage(chance(50) ? Stage.CountStage.Form.BATCH : Stage.CountStage.Form.BUFFER, between(1, 4));
                case 4 -> new Stage.TimeStage(
                        chance(50) ? Stage.TimeStage.Form.BATCH : Stage.TimeStage.Form.THROTTLE, between(1, 4), between(1, 9));
                case 5 -> failed();
                case 6 -> new Stage.Each(Stage.Each.Form.WEIGHT_BATCH, fn());
                default -> parallel();
            });
        }
        return stages;
    }

    private Stage counting() {
        Stage.CountStage.Form form = any(Stage.CountStage.Form.values());
        return new Stage.CountStage(form, switch (form) {
            case TAKE -> chance(80) ? between(0, 8) : between(0, 300);
            case DROP -> between(0, 3);
            case DISTINCT -> between(2, 9);
            case DISTINCT_WITHIN, BATCH, SLIDING, BUFFER, DROP_OLDEST, DROP_NEWEST -> between(1, 4);
        });
    }

    private Stage timed() {
        return new Stage.TimeStage(any(Stage.TimeStage.Form.values()), between(1, 4), between(1, 9));
    }

    private Stage failed() {
        return new Stage.FailureStage(any(Stage.FailureStage.Form.values()), fn());
    }

    private Stage parallel() {
        int limit = between(0, 4);
        int attempts = !retrying || chance(70) ? 1 : between(2, 4);
        Fn fn = fn(chance(failing) ? between(3, 20) : 0, attempts == 1 ? 0 : failing == 0 && attempts < 4 ? 0 : 40);
        boolean timeout = failing > 0 && attempts == 1 && fn.onInterrupt() != Fn.OnInterrupt.IGNORES && chance(30);
        return new Stage.Parallel(
                any(Stage.Parallel.Order.values()),
                limit,
                chance(70) ? 0 : between(1, 6),
                attempts,
                timeout ? 1 + 2 * between(0, 12) : 0,
                fn);
    }

    private Sink sink() {
        Sink.Form form = any(Sink.Form.values());
        return new Sink(form, fn(), chance(50) ? Integer.MAX_VALUE : between(0, 6));
    }

    private Cancellation cancellation(Sink sink) {
        Cancellation.By by = chance(60) ? Cancellation.By.NOBODY : any(Cancellation.By.values());
        boolean nobody = by == Cancellation.By.NOBODY || (by == Cancellation.By.INTERRUPT && sink.form() == Sink.Form.PUBLISHER);
        return nobody ? new Cancellation(Cancellation.By.NOBODY, 0) : new Cancellation(by, chance(50) ? between(0, 10) : between(0, 80));
    }
}
