package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.pipeline.CsvItem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Measures a parallel stage that parses CSV lines, which takes less than a microsecond per element. */
final class CsvLines {

    private CsvLines() {}

    static Section section(Size size) {
        int lines = size.of(300_000);
        return new Section(
                "Parsing CSV",
                "A file's lines are parsed with `parallel(FanOut.perCore(), …)`, with a single-threaded `map`, with a parallel stream,"
                        + " and with Reactor's `parallel`, which does not preserve order. Two variants use `FanOut.limit(8)` and a"
                        + " window of 1,024 results.",
                List.of(new Row(
                        "csv",
                        "%,d lines of CSV".formatted(lines),
                        "ns per line",
                        Turns.WITH_GARBAGE,
                        () -> candidates(lines),
                        List.of(new Baseline(CsvItem.MAP, List.of(CsvItem.LIMITED, CsvItem.WIDE))))));
    }

    private static List<Candidate> candidates(int lines) {
        try {
            Path file = CsvItem.makeFile(lines);
            var measurement = new SumMeasurement(lines, lines * (lines - 1L) / 2);
            return CsvItem.pipelines(file).stream().map(measurement::nanosPerElement).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
