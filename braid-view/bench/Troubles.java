import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import dev.braid.view.Report;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Writes reports of problem runs to a directory for visual inspection. Exits with status 137 to simulate being killed. */
final class Troubles {

    private static Path directory;

    public static void main(String[] args) throws Exception {
        directory = Path.of(args[0]);
        hung();
        causes();
        stage();
        runs();
        million();
        killed();
    }

    private static FanOut watched(String name, int limit, String file) {
        return FanOut.limit(limit)
                .withName(name)
                .withTaskNames(element -> element)
                .withObserver(Report.toFile(directory.resolve(file + ".html")));
    }

    private static List<String> names(String format, int count) {
        return IntStream.range(0, count).mapToObj(format::formatted).toList();
    }

    private static <T> T work(T element, int millis) throws InterruptedException {
        Context.sleep(Duration.ofMillis(millis / 2 + ThreadLocalRandom.current().nextInt(millis + 1)));
        return element;
    }

    private static void hung() throws InterruptedException {
        try {
            watched("invoices", 8, "hung").withTimeout(Duration.ofSeconds(3)).forEach(names("customer-%04d", 200), customer -> {
                if (work(customer, 40).endsWith("0057")) {
                    new CountDownLatch(1).await();
                }
            });
        } catch (DeadlineExceededException _) {
            // Expected: the report shows the timeout.
        }
    }

    private static void causes() throws InterruptedException {
        watched("import", 8, "causes").outcomes(names("/srv/exports/2026/customers/region-north/daily/part-%04d.csv", 600), file -> {
            int chance = ThreadLocalRandom.current().nextInt(100);
            work(file, 20);
            if (chance < 20) {
                throw new IllegalArgumentException("row " + ThreadLocalRandom.current().nextInt(9_000) + " of batch " + UUID.randomUUID() + " has no key");
            } else if (chance < 23) {
                throw new FileNotFoundException(file.replace(".csv", ".idx") + " (No such file or directory)");
            }
            return chance < 25 ? store(200) : file;
        });
    }

    private static String store(int depth) {
        if (depth == 0) {
            throw new IllegalStateException("could not store " + UUID.randomUUID(), new SQLException("too many connections"));
        }
        return store(depth - 1);
    }

    private static void stage() throws InterruptedException {
        FanOut stage = watched("photos", 4, "stage");
        Pipeline.from(names("photo-%03d.jpg", 200))
                .parallel(stage.withName("download"), photo -> work(photo, 8))
                .parallel(stage.withName("resize"), photo -> work(photo, 50))
                .parallel(stage.withName("upload"), photo -> work(photo, 10))
                .toList();
    }

    private static void runs() throws InterruptedException {
        FanOut quotes = watched("quotes", 4, "runs");
        for (int run = 1; run <= 5_000; run++) {
            boolean fails = run % 500 == 0;
            quotes.outcomes(List.of("north", "south", "west"), shop -> {
                if (fails && shop.equals("west")) {
                    throw new IOException("no answer after " + work(30, 30) + " ms");
                }
                return shop;
            });
        }
    }

    private static void million() throws InterruptedException {
        watched("records", 4, "million").outcomes(IntStream.range(0, 1_000_000).boxed().toList(), record -> {
            if (ThreadLocalRandom.current().nextInt(1_000) == 0) {
                throw new IllegalStateException("record " + record + " is locked");
            }
            return record;
        });
    }

    private static void killed() throws InterruptedException {
        watched("backup", 4, "killed").forEach(names("table-%03d", 400), table -> {
            if (work(table, 100).endsWith("130")) {
                Runtime.getRuntime().halt(137);
            }
        });
    }
}
