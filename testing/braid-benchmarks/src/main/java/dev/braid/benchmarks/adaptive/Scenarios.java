package dev.braid.benchmarks.adaptive;

import dev.braid.benchmarks.adaptive.Capacity.Bucket;
import dev.braid.benchmarks.adaptive.Capacity.Slots;
import dev.braid.benchmarks.adaptive.Capacity.Window;
import dev.braid.benchmarks.adaptive.Capacity.Workers;
import dev.braid.benchmarks.adaptive.Scenario.Timing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The rows of the grid. Their names are unique. */
final class Scenarios {

    private static final Timing USUAL = new Timing(150, 250, 10);
    private static final Timing SHORT = new Timing(80, 120, 5);
    private static final Timing LONG = new Timing(300, 700, 20);
    private static final Timing LANGUAGE_MODEL = new Timing(600, 30_000, 50);

    private static final Scenario SLOTS_8 = new Scenario("8 slots", 2_000, slots(8), SHORT);
    private static final Scenario SLOTS_40 = new Scenario("40 slots", 4_000, slots(40), USUAL);
    private static final Scenario SLOTS_150 = new Scenario("150 slots", 10_000, slots(150), LONG);
    private static final Scenario WORKERS_60 = new Scenario("60 workers", 4_000, new Workers(60), USUAL);

    private Scenarios() {}

    static Map<String, List<Scenario>> bySection() {
        Map<String, List<Scenario>> sections = new LinkedHashMap<>();
        sections.put("A hidden concurrency limit", concurrency());
        sections.put("Other clients and unrelated failures", disturbed());
        sections.put("A hidden rate limit", quotas());
        sections.put("Servers that queue", queueing());
        sections.put("Many unrelated failures", unreliable());
        return sections;
    }

    static List<Scenario> all() {
        return bySection().values().stream().flatMap(List::stream).toList();
    }

    static List<Scenario> concurrency() {
        return List.of(
                new Scenario("3 slots", 1_000, slots(3), SHORT),
                SLOTS_8,
                new Scenario("20 slots, constant latency", 3_000, slots(20), new Timing(100, 100, 2)),
                SLOTS_40,
                SLOTS_150,
                new Scenario("40 slots, 20 for a while", 4_000, slots(40, 20, 8, 18), USUAL),
                new Scenario("15 slots, then 60", 5_000, slots(15, 60, 20, Integer.MAX_VALUE), USUAL),
                new Scenario("100 slots, 10 for a while", 10_000, slots(100, 10, 8, 28), USUAL),
                new Scenario("30 slots, 0.6 to 30 s", 3_000, slots(30), LANGUAGE_MODEL),
                new Scenario("100 slots, 0.6 to 30 s", 10_000, slots(100), LANGUAGE_MODEL));
    }

    static List<Scenario> disturbed() {
        return List.of(
                new Scenario("40 slots, others use 15", 3_000, new Slots(_ -> 40, 15), USUAL),
                new Scenario("120 slots, others use 60", 6_000, new Slots(_ -> 120, 60), USUAL),
                SLOTS_40.withClients(2),
                SLOTS_40.withQuickErrors(1),
                SLOTS_40.withQuickErrors(5),
                SLOTS_40.withQuickErrors(10),
                SLOTS_40.withLateErrors(10),
                SLOTS_8.withQuickErrors(10),
                SLOTS_150.withQuickErrors(10),
                WORKERS_60.withQuickErrors(5));
    }

    static List<Scenario> quotas() {
        return List.of(
                new Scenario("100 per second, bucket of 10", 3_000, new Bucket(100, 10), USUAL),
                new Scenario("100 per second, bucket of 100", 3_000, new Bucket(100, 100), USUAL),
                new Scenario("100 per second, bucket of 500", 5_000, new Bucket(100, 500), USUAL),
                new Scenario("10 per second, bucket of 20, 0.6 to 30 s", 5_000, new Bucket(10, 20), LANGUAGE_MODEL),
                new Scenario("100 per second, fixed window", 3_000, new Window(100), USUAL),
                new Scenario("30 per second, fixed window", 2_000, new Window(30), USUAL),
                new Scenario("100 per second, fixed window, short calls", 3_000, new Window(100), SHORT),
                new Scenario("200 per second, fixed window, long calls", 8_000, new Window(200), LONG));
    }

    static List<Scenario> queueing() {
        return List.of(
                new Scenario("5 workers", 1_000, new Workers(5), SHORT),
                new Scenario("30 workers", 3_000, new Workers(30), SHORT),
                new Scenario("100 workers", 8_000, new Workers(100), LONG),
                new Scenario("30 workers, 0.6 to 30 s", 3_000, new Workers(30), LANGUAGE_MODEL),
                new Scenario("20 workers, 900 ms timeout", 3_000, new Workers(20), new Timing(200, 600, 2, 900)));
    }

    static List<Scenario> unreliable() {
        return List.of(
                SLOTS_8.withQuickErrors(20),
                SLOTS_40.withQuickErrors(20),
                SLOTS_40.withLateErrors(20),
                WORKERS_60.withQuickErrors(20));
    }

    private static Slots slots(int count) {
        return new Slots(_ -> count, 0);
    }

    private static Slots slots(int usually, int meanwhile, int fromSecond, int toSecond) {
        return new Slots(now -> now / 1000 >= fromSecond && now / 1000 < toSecond ? meanwhile : usually, 0);
    }
}
