package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Row;
import java.util.Arrays;
import java.util.List;

/** The catalog of all benchmark sections, grouped by results page. */
public final class Sections {

    private Sections() {}

    /** Returns the sections of all pages in display order. */
    public static List<Section> all(Size size) {
        return Arrays.stream(Page.values()).flatMap(page -> page.sections(size).stream()).toList();
    }

    static List<Section> protectedCalls(Size size) {
        var calls = new ProtectedCalls(size);
        return List.of(calls.cpu(), calls.allocation(), calls.latency());
    }

    static List<Section> fanOut(Size size) {
        return List.of(
                TrivialTasks.section(size),
                Forks.section(size),
                ShortBlocks.section(size),
                Sleepers.time(size),
                Sleepers.memory(size),
                OnePercent.section(size),
                ComputingTasks.section(size),
                SlowHead.section(),
                Lateness.section(size));
    }

    static List<Section> latency(Size size) {
        return List.of(SmallCalls.section(size), FirstFailure.section(size));
    }

    static List<Section> failures(Size size) {
        var deadlines = new Deadlines(size);
        return List.of(Outage.section(size), deadlines.cpu(), deadlines.lateness(), deadlines.scaling());
    }

    static List<Section> overhead(Size size) {
        return List.of(Allocation.section(size), FirstCall.section(size));
    }

    static List<Section> channels(Size size) {
        return List.of(
                Channels.rendezvous(size),
                Channels.buffered(size, 16),
                Channels.buffered(size, 100),
                Channels.buffered(size, 1_024),
                Channels.select(size),
                Channels.chain(size));
    }

    static List<Section> pipelines(Size size) {
        return List.of(
                CsvLines.section(size),
                HandOver.section(size),
                SquaresInParallel.section(size),
                OrderedMaps.trivial(size),
                OrderedMaps.computing(size),
                OrderedMaps.blocking(size),
                OrderedMaps.slowHead(size),
                TreeDigests.section(size),
                FusedStages.section(size));
    }

    static List<Section> streaming(Size size) {
        return TaskSizes.ALL.stream().map(sweep -> sweep.section(size)).toList();
    }

    static List<Section> callers(Size size) {
        return List.of(ConcurrentCallers.section(size));
    }

    static List<Section> telemetry(Size size) {
        return List.of(Telemetry.section(size), WatchedRuns.section(size));
    }

    static List<Section> executors(Size size) {
        return List.of(BoundedExecutors.section(size));
    }

    static List<Section> permits(Size size) {
        return List.of(SlowingService.section(size));
    }

    static List<Section> limits(Size size) {
        return List.of(new Goodput(size).section(), new TokenQuota(size).section(), new RetriedCalls(size).section());
    }

    static List<Section> clusters(Size size) {
        return List.of(Clusters.section(size));
    }

    static List<Section> members(Size size) {
        var model = new ManyMembers(size);
        var real = new RealMembers(size);
        return List.of(model.cpu(), model.latency(), model.resources(), real.cpu(), real.threads());
    }

    static List<Section> jdbc(Size size) {
        return List.of(JdbcCalls.statements(size), JdbcCalls.rows(size));
    }

    static List<Section> spring(Size size) {
        return List.of(ShopPages.section(size));
    }

    /** Returns the row with the given id. */
    public static Row row(Size size, String id) {
        return all(size).stream()
                .flatMap(section -> section.rows().stream())
                .filter(row -> row.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no row is called " + id));
    }
}
