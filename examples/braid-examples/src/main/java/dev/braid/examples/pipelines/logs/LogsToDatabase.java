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
 * Imports compressed logs into a database. Lines are parsed, grouped by host, and stored in batches, with one transaction per batch.
 *
 * <p>Malformed lines and the unreadable remainder of a corrupt file are reported and skipped. A batch that fails with a transient error is
 * retried. Any other database error aborts the import, but committed batches stay in the table. Storing a batch is idempotent, so it is
 * safe to rerun the program.
 *
 * <p>{@code java dev.braid.examples.pipelines.logs.LogsToDatabase DIR JDBC-URL} reads all {@code .gz} files in the directory.
 */
public final class LogsToDatabase {

    private static final int READERS = 4;

    private static final int HOSTS = 64;

    /** The maximum number of hits per transaction. */
    static final int BATCH = 100;

    /**
     * Stores one batch at a time, because there is only one connection. Interrupts are disabled, because an interrupt would close an
     * embedded database's file.
     */
    private static final FanOut STORING = FanOut.limit(1)
            .withName("store")
            .withoutInterrupts()
            .withRetry(Retry.times(3).backoff(Duration.ofMillis(20), 2.0).on(SQLTransientException.class));

    private LogsToDatabase() {}

    /**
     * Imports all logs in {@code directory} and returns the number of hits stored. Passes the exception for each skipped line or file to
     * {@code onSkipped}.
     */
    @SuppressWarnings("StreamResourceLeak") // the pipeline closes the stream
    static long load(
            Path directory,
            TaskFunction<List<Hit>, Integer, SQLException> store,
            TaskConsumer<Throwable, RuntimeException> onSkipped)
            throws InterruptedException {
        return Pipeline.fromStream(() -> Files.list(directory))
                .filter(file -> file.toString().endsWith(".gz"))
                .balance(READERS, files -> files.flatMap(LogsToDatabase::lines).map(Hit::of))
                .dropFailed(onSkipped)
                .groupBy(Hit::host, HOSTS, (_, hits) -> hits.batch(BATCH))
                .parallel(STORING, store)
                .fold(0L, Long::sum);
    }

    /** Emits the lines of a gzip file. The file is closed even if it turns out not to be in gzip format. */
    static Pipeline<LogLine> lines(Path file) {
        String name = file.getFileName().toString();
        return Pipeline.using(() -> Files.newInputStream(file), LogsToDatabase::unzipped)
                .zip(Pipeline.range(1, Long.MAX_VALUE), (text, number) -> new LogLine(name, number, text));
    }

    private static Pipeline<String> unzipped(InputStream in) {
        return Pipeline.using(() -> new GZIPInputStream(in), unzipped -> Pipeline.lines(unzipped));
    }

    /** Imports the logs and prints the number of hits stored, or an error message. */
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
