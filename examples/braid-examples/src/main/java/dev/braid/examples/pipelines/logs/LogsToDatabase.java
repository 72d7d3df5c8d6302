package dev.braid.examples.pipelines.logs;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPInputStream;

/**
 * Imports compressed logs into a database. Lines are parsed, grouped by host, and stored in batches, each in a transaction.
 *
 * <p>A line that cannot be parsed is reported and left out, and so is the rest of a damaged file. A batch that fails with a transient error
 * is retried. Any other error of the database ends the program. Stored batches stay in the table, and storing them again replaces them, so
 * the program can be run again.
 *
 * <p>{@code java dev.braid.examples.pipelines.logs.LogsToDatabase DIR JDBC-URL} reads all {@code .gz} files in the folder.
 */
public final class LogsToDatabase {

    private static final int READERS = 4;

    private static final int HOSTS = 64;

    /** The number of hits in a transaction. */
    static final int BATCH = 100;

    /**
     * One batch at a time, because there is one connection. Without interrupts, because one would close the file of an embedded database.
     */
    private static final FanOut STORING = FanOut.limit(1)
            .withName("store")
            .withoutInterrupts()
            .withRetry(Retry.times(3).backoff(Duration.ofMillis(20), 2.0).on(SQLTransientException.class));

    private LogsToDatabase() {}

    /** Stores the hits of all logs in {@code folder}; returns their number. Lines and files that are left out are passed to {@code bad}. */
    @SuppressWarnings("StreamResourceLeak") // closed by the pipeline
    static long load(
            Path folder,
            TaskFunction<List<Hit>, Integer, SQLException> store,
            TaskConsumer<Throwable, RuntimeException> bad)
            throws InterruptedException {
        return Pipeline.fromStream(() -> Files.list(folder))
                .filter(file -> file.toString().endsWith(".gz"))
                .balance(READERS, files -> files.flatMap(LogsToDatabase::lines).map(Hit::of))
                .dropFailed(bad)
                .groupBy(Hit::host, HOSTS, (_, hits) -> hits.batch(BATCH))
                .parallel(STORING, store)
                .fold(0L, Long::sum);
    }

    /** Emits the lines of a compressed file. Both streams are closed, even if the file is not compressed after all. */
    static Pipeline<LogLine> lines(Path file) {
        String name = file.getFileName().toString();
        return Pipeline.using(() -> Files.newInputStream(file), LogsToDatabase::unzipped)
                .zip(Pipeline.range(1, Long.MAX_VALUE), (text, number) -> new LogLine(name, number, text));
    }

    private static Pipeline<String> unzipped(InputStream in) {
        return Pipeline.using(() -> new GZIPInputStream(in), unzipped -> Pipeline.lines(unzipped));
    }

    /** Stores the hits and prints their number, or an error. */
    public static void main(String[] args) throws InterruptedException, SQLException {
        System.exit(run(args, System.out, System.err));
    }

    static int run(String[] args, PrintStream out, PrintStream err) throws InterruptedException, SQLException {
        if (args.length != 2) {
            err.println("usage: logs DIR JDBC-URL");
            return 2;
        }
        try (HitTable table = HitTable.open(args[1])) {
            try {
                out.println("stored " + load(Path.of(args[0]), table::store, bad -> err.println("left out: " + bad.getMessage())));
                return 0;
            } catch (FanOutException | UncheckedIOException e) {
                err.println("logs: " + e.getMessage() + "; hits in the table: " + table.count());
                return 1;
            }
        }
    }
}
