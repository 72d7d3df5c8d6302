package dev.braid.view.internal.log;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Computes a run's totals from its log lines, following the format that the manual documents. */
public final class LogTotals {

    private final long[] outcomes = new long[3];
    private final Set<Long> running = new HashSet<>();
    private long failuresWithCause;
    private long durations;
    private long retried;
    private long dropped;
    private long summaries;

    public static LogTotals of(List<String> lines) {
        var totals = new LogTotals();
        lines.forEach(totals::read);
        return totals;
    }

    public void read(String text) {
        Map<String, Object> line = JsonValues.object(text);
        if (line.containsKey("summary")) {
            summaries++;
            outcomes[0] = outcomes[1] = outcomes[2] = failuresWithCause = durations = retried = 0;
            running.clear();
        }
        for (Object task : list(line.get("ended"))) {
            running.remove(number(task, 0));
            outcomes[(int) number(task, 4)]++;
            durations++;
            if (list(task).getLast() instanceof Map<?, ?> more) {
                failuresWithCause += more.containsKey("cause") ? 1 : 0;
                retried += more.containsKey("attempts") ? 1 : 0;
            }
        }
        list(line.get("running")).forEach(task -> running.add(number(task, 0)));
        for (Object block : list(line.get("blocks"))) {
            for (int outcome = 0; outcome < outcomes.length; outcome++) {
                outcomes[outcome] += number(block, 3 + outcome);
            }
        }
        failuresWithCause += sumOfCounts(line.get("failures"));
        durations += sumOfCounts(line.get("times"));
        retried += line.containsKey("retries") ? number(line.get("retries"), 0) : 0;
        dropped = (long) line.getOrDefault("dropped", dropped);
    }

    private static List<?> list(@Nullable Object value) {
        return value == null ? List.of() : (List<?>) value;
    }

    private static long number(@Nullable Object list, int index) {
        return (long) Objects.requireNonNull(list(list).get(index));
    }

    private static long sumOfCounts(@Nullable Object pairs) {
        long sum = 0;
        for (int i = 1; i < list(pairs).size(); i += 2) {
            sum += number(pairs, i);
        }
        return sum;
    }

    /** Returns the numbers of succeeded, failed and cancelled tasks. */
    public List<Long> outcomes() {
        return List.of(outcomes[0], outcomes[1], outcomes[2]);
    }

    /** Returns the indexes of the running tasks. */
    public Set<Long> running() {
        return running;
    }

    public long failuresWithCause() {
        return failuresWithCause;
    }

    public long durations() {
        return durations;
    }

    public long retried() {
        return retried;
    }

    public long dropped() {
        return dropped;
    }

    public long summaries() {
        return summaries;
    }
}
