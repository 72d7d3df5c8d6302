package dev.braid.examples.pipelines.logs;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Retry;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.FailureListener;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Imports compressed logs into a database. Lines are parsed, grouped by host, and stored in batches, with one transaction per batch.
 *
 * <p>Up to three malformed lines are reported and skipped, and a batch that fails with a transient error is retried. A corrupt file, more
 * malformed lines or any other database error aborts the import, but committed batches stay in the table.
 *
 * <p>After a crash or a repair, run the program again. It reads every file from the start, and stores each good line once. A repair can
 * renumber the lines, and a corrupt file can yield wrong ones before gzip detects the damage. A successful run therefore finishes by
 * deleting the rows from earlier versions of its files. Files are identified by name, so repair them in place, and never reuse a name.
 *
 * <p>{@code java dev.braid.examples.pipelines.logs.LogsToDatabase DIR JDBC-URL} reads all {@code .gz} files in the directory.
 * For an H2 file database, add {@code ;DB_CLOSE_ON_EXIT=FALSE} to the URL, or SIGTERM can lose committed rows.
 */
public final class LogsToDatabase {

    private static final int READERS = 4;

    private static final int MAX_OPEN_GROUPS = 64;

    /** The maximum number of hits per transaction. */
    static final int BATCH = 100;

    /** The maximum number of malformed lines that one run skips. */
    static final int MAX_BAD_LINES = 3;

    private static final Retry RETRY = Retry.times(3).backoff(Duration.ofMillis(20), 2.0).on(SQLTransientException.class);

    private LogsToDatabase() {}

    /**
     * Imports all logs in {@code directory} and returns the number of hits stored.
     *
     * @param onSkipped receives the exception for each malformed line; may be called concurrently
     */
    static long load(Path directory, HitStore table, TaskConsumer<Throwable, RuntimeException> onSkipped)
            throws IOException, SQLException, InterruptedException {
        List<LogFile> logs = LogFile.list(directory);
        // There is only one connection, and an interrupt would close an embedded database's file.
        FanOut storing = FanOut.limit(1).withName("store").withoutInterrupts().withRetry(RETRY);
        var badLines = new AtomicInteger();
        FailureListener skipping = (_, failure) -> {
            onSkipped.accept(failure);
            if (badLines.incrementAndGet() > MAX_BAD_LINES) {
                throw new IOException("more than " + MAX_BAD_LINES + " malformed lines", failure);
            }
        };
        long stored = Pipeline.from(logs)
                .balance(READERS, files -> files.flatMap(log -> log.lines().map(Hit::of).dropFailed(skipping)))
                .groupByEvicting(Hit::host, MAX_OPEN_GROUPS, (_, hits) -> hits.batch(BATCH))
                .parallel(storing, table::upsert)
                .fold(0L, Long::sum);
        storing.run(() -> table.deleteOtherVersions(logs));
        return stored;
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
                long stored = load(Path.of(args[0]), table, bad -> err.println("left out: " + bad.getMessage()));
                out.println("stored " + stored);
                return 0;
            } catch (FanOutException | IOException e) {
                err.println("logs: " + (e instanceof FanOutException ? e.getCause() : e) + "; hits in the table: " + table.count());
                return 1;
            }
        }
    }
}
