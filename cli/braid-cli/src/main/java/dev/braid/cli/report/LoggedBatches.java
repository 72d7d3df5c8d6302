package dev.braid.cli.report;

import dev.braid.cli.input.Grouping;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.text.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * The batches that an earlier run recorded in its job log. Batch sizes can depend on {@code -j}, the command and the machine, so a resumed
 * run takes them from the log. Not thread-safe.
 */
public final class LoggedBatches {

    private static final String REMEDY = "; use the input and grouping options of the earlier run, or start a new job log";

    /** A number of consecutive inputs that must be divided among exactly {@code jobs} jobs. */
    public record Span(long inputs, long jobs) {}

    // These arrays are indexed by job number. Checksums are offset by 1, so that 0 means absent. They are stored only for jobs that will be
    // skipped, which lets the user correct the inputs of a failed job.
    private final SparseArray firsts = new SparseArray();
    private final SparseArray lasts = new SparseArray();
    private final SparseArray checksums = new SparseArray();

    /** Maps each grouping in the log to the first job that used it. The key is empty for entries without a {@link BatchNote}. */
    private final Map<String, Integer> groupings = new TreeMap<>();

    private long lastNumber;
    private long nextNumber;

    /** Adds an entry. Returns whether it is a batch. */
    boolean add(int number, Bytes command, IntPredicate isSkipped) {
        Optional<BatchNote> found = BatchNote.parse(command);
        groupings.putIfAbsent(found.map(BatchNote::options).orElse(""), number);
        found.ifPresent(note -> {
            firsts.set(number, note.first());
            lasts.set(number, note.last());
            checksums.set(number, isSkipped.test(number) ? note.checksum() + 1 : 0);
            lastNumber = Math.max(lastNumber, number);
        });
        return found.isPresent();
    }

    /** Returns the reason why the run cannot be resumed with the given grouping, or empty if it can. */
    public Optional<String> conflict(Grouping grouping) {
        return groupings.entrySet().stream()
                .filter(logged -> !logged.getKey().equals(grouping.describe()))
                .findFirst()
                .map(logged -> "cannot resume: job " + logged.getValue() + " was logged "
                        + (logged.getKey().isEmpty() ? "without its range of inputs" : "with " + new Bytes(logged.getKey()))
                        + ", but this run " + (grouping.formsBatches() ? "uses " + grouping.describe() : "does not group inputs") + REMEDY);
    }

    /** Returns the position of the last input in the log, or 0 if there is none. */
    public long lastInput() {
        return lasts.get(lastNumber);
    }

    /**
     * Returns the span that starts at the given job. If the job is in the log, the span covers only that job. Otherwise, it covers the gap
     * up to the next logged job. Returns empty past the end of the log. The job number must not decrease between calls.
     */
    public Optional<Span> spanAt(long number, long firstInput) {
        if (number > lastNumber) {
            return Optional.empty();
        }
        while (nextNumber < number || firsts.get(nextNumber) == 0) {
            nextNumber++;
        }
        boolean isLogged = nextNumber == number;
        Span span = isLogged
                ? new Span(lasts.get(number) - firstInput + 1, 1)
                : new Span(firsts.get(nextNumber) - firstInput, nextNumber - number);
        if (span.inputs() < span.jobs() || (isLogged && firsts.get(number) != firstInput)) {
            throw new InputException("cannot resume: job " + nextNumber + " in the job log belongs to another run; start a new job log");
        }
        return Optional.of(span);
    }

    /** Throws an {@link InputException} if the job would be skipped although its inputs have changed since the earlier run. */
    public void verify(Job job) {
        long expected = checksums.get(job.number());
        if (expected != 0 && expected != BatchNote.of(job.batch().orElseThrow()).checksum() + 1) {
            throw new InputException("cannot resume: the job log has other inputs for " + job.toShortString() + REMEDY);
        }
    }
}
