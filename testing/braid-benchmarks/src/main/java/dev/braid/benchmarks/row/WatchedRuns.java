package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.RenamedPeer;
import dev.braid.view.LivePage;
import dev.braid.view.Report;
import dev.braid.view.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures the overhead of visualizing a run with a report, a trace file or the live dashboard. */
final class WatchedRuns {

    private static final int LIMIT = 64;
    private static final String REPORT = "with a report";
    private static final String TRACE = "with a trace file";
    private static final String PAGE = "with the live dashboard";

    private WatchedRuns() {}

    static Section section(Size size) {
        int tasks = size.of(20_000);
        return new Section(
                "Cost of visualization",
                "Each task sleeps for 1 ms. The [views](../../../docs/observability/visualizing.md) record each of them.",
                List.of(new Row(
                        "watched",
                        "%,d tasks of 1 ms, limit %d".formatted(tasks, LIMIT),
                        "ms",
                        Turns.WITH_GARBAGE,
                        () -> candidates(new MapMeasurement(tasks, task -> Sleepers.sleep(task, 1))),
                        List.of(new Baseline(Braid.NAME, List.of(REPORT, TRACE, PAGE))))));
    }

    private static List<Candidate> candidates(MapMeasurement measurement) {
        FanOut policy = FanOut.limit(LIMIT).withName("watched");
        return Stream.of(
                        new Braid(policy),
                        watched(REPORT, policy, Report.toFile(temporaryFile())),
                        watched(TRACE, policy, Trace.toFile(temporaryFile())),
                        watched(PAGE, policy, LivePage.open()))
                .map(peer -> measurement.in(TimeUnit.MILLISECONDS, peer))
                .toList();
    }

    private static RenamedPeer watched(String name, FanOut policy, Observer view) {
        return new RenamedPeer(name, new Braid(policy.withObserver(view)));
    }

    private static Path temporaryFile() {
        try {
            Path file = Files.createTempFile("braid-watched-", null);
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
