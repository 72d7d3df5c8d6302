package dev.braid.verification.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Runs randomly generated {@linkplain History fault histories} against a cluster until a history violates a guarantee. Exits with status 0
 * if there is no violation.
 */
public final class Chaos {

    private static final String USAGE = "chaos [--for 10m | --virtual N] [--seed N]";
    private static final int MAX_FINDINGS = 20;

    /** A strong reference, because the logger would otherwise be garbage-collected and lose its log level. */
    private static final Logger LOG = Logger.getLogger("dev.braid");

    private final Map<Fault.Kind, Integer> faults = new TreeMap<>();
    private long histories;
    private long calls;
    private long failedCalls;
    private long rejectedCalls;
    private long tasks;

    private Chaos() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Map<String, String> options = new HashMap<>();
        for (int i = 0; i < arguments.length; i += 2) {
            String value = i + 1 < arguments.length ? arguments[i + 1] : "";
            String pattern = Map.of("--for", "\\d{1,6}[smh]", "--virtual", "\\d{1,9}", "--seed", "-?\\d{1,18}").get(arguments[i]);
            if (pattern == null || !value.matches(pattern)) {
                System.err.println("chaos: " + arguments[i] + " " + value + ": not understood; " + USAGE);
                System.exit(2);
            }
            options.put(arguments[i], value);
        }
        long seed = Long.parseLong(options.getOrDefault("--seed", String.valueOf(new Random().nextInt(1_000_000_000))));
        var chaos = new Chaos();
        boolean held = options.containsKey("--virtual")
                ? chaos.playInVirtualTime(seed, Integer.parseInt(options.get("--virtual")))
                : chaos.playWithProcesses(seed, Duration.parse("PT" + options.getOrDefault("--for", "10m")));
        System.out.println(chaos.summary() + (held ? "; all promises held" : ""));
        System.exit(held ? 0 : 1);
    }

    private boolean playInVirtualTime(long first, int count) throws InterruptedException {
        LOG.setLevel(Level.OFF);
        for (long seed = first; seed < first + count; seed++) {
            if (!held(VirtualTestbed.run(History.of(seed)), "--virtual 1", Path.of(System.getProperty("java.io.tmpdir"), "braid-chaos-" + seed))) {
                return false;
            }
        }
        return true;
    }

    /** Runs histories against real processes until {@code time} has elapsed. At least one history always runs. */
    private boolean playWithProcesses(long first, Duration time) throws IOException, InterruptedException {
        Path logs = Files.createTempDirectory("braid-chaos-");
        var testbed = new ProcessTestbed(logs);
        long end = System.nanoTime() + time.toNanos();
        for (long seed = first; seed == first || System.nanoTime() - end < 0; seed++) {
            if (!held(testbed.play(History.of(seed)), "--for 30s", logs)) {
                testbed.dumpThreads();
                return false;
            }
            System.out.println("seed " + seed + " held: " + summary());
        }
        try (Stream<Path> files = Files.walk(logs)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
        return true;
    }

    private boolean held(Testbed.Report report, String once, Path folder) {
        histories++;
        report.history().faults().forEach(fault -> faults.merge(fault.kind(), 1, Integer::sum));
        calls += report.count(Entry.Type.CALL);
        failedCalls += report.count(Entry.Type.FAILED);
        rejectedCalls += report.count(Entry.Type.REJECTED);
        tasks += report.count(Entry.Type.BEGUN);
        if (report.findings().isEmpty()) {
            return true;
        }
        System.out.println(report.findings().size() + " broken promises with the " + report.history());
        report.findings().stream().limit(MAX_FINDINGS).forEach(System.out::println);
        try {
            Files.write(Files.createDirectories(folder).resolve("journal"), report.journal().stream().map(Entry::toLine).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.out.println("the journal is in " + folder + "; to play it again: chaos " + once + " --seed " + report.history().seed());
        return false;
    }

    private String summary() {
        return String.format(Locale.ROOT,
                "%,d histories, %,d faults %s, %,d calls, of which %,d failed for a fault and %,d lacked the secret, %,d tasks",
                histories, faults.values().stream().mapToInt(count -> count).sum(), faults, calls, failedCalls, rejectedCalls, tasks);
    }
}
