package dev.braid.benchmarks.pipeline;

import dev.braid.FanOut;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.ParallelStream;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** A parsed line of a CSV file. Also provides the pipelines that parse such a file and sum the IDs. */
public record CsvItem(int id, String name, double price) {

    public static final String MAP = Braid.NAME + ", map";
    public static final String LIMITED = Braid.NAME + ", limit 8";
    public static final String WIDE = Braid.NAME + ", window 1,024";

    private static CsvItem parse(String line) {
        String[] fields = line.split(",", -1);
        return new CsvItem(Integer.parseInt(fields[0]), fields[1], Double.parseDouble(fields[2]));
    }

    /** Creates a temporary CSV file with consecutive IDs starting at 0. The file is deleted when this process exits. */
    public static Path makeFile(int lines) throws IOException {
        Path file = Files.createTempFile("braid-benchmarks-", ".csv");
        file.toFile().deleteOnExit();
        Files.write(file, IntStream.range(0, lines).mapToObj(id -> id + ",item " + id + "," + id * 0.25).toList());
        return file;
    }

    /** Returns the pipelines that read {@code file}. */
    public static List<NumberPipeline> pipelines(Path file) {
        return List.of(
                braid(Braid.NAME, Pipeline.lines(file).parallel(FanOut.perCore(), CsvItem::parse)),
                braid(LIMITED, Pipeline.lines(file).parallel(FanOut.limit(8), CsvItem::parse)),
                braid(WIDE, Pipeline.lines(file).parallel(FanOut.perCore().withWindow(1_024), CsvItem::parse)),
                braid(MAP, Pipeline.lines(file).map(CsvItem::parse)),
                new NumberPipeline(ParallelStream.NAME, _ -> {
                    try (Stream<String> lines = Files.lines(file)) {
                        return lines.parallel().map(CsvItem::parse).mapToLong(CsvItem::id).sum();
                    }
                }),
                reactor(file));
    }

    private static NumberPipeline braid(String name, Pipeline<CsvItem> items) {
        return new NumberPipeline(name, _ -> {
            var sum = new Sum();
            items.forEach(item -> sum.add(item.id()));
            return sum.total();
        });
    }

    @SuppressWarnings("StreamResourceLeak") // Flux.using closes the stream
    private static NumberPipeline reactor(Path file) {
        return new NumberPipeline(Squares.REACTOR, _ -> Objects.requireNonNull(
                        Flux.using(() -> Files.lines(file), Flux::fromStream, Stream::close)
                                .parallel()
                                .runOn(Schedulers.parallel())
                                .map(CsvItem::parse)
                                .sequential()
                                .collect(Sum::new, (sum, item) -> sum.add(item.id()))
                                .block())
                .total());
    }
}
