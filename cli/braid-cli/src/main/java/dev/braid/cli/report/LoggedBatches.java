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
 * What a job log says about the batches of an earlier run. Their sizes may have depended on {@code -j}, the command and the machine, so a
 * resumed run takes them from the log. For use by one thread at a time.
 */
public final class LoggedBatches {

    private static final String REMEDY = "; use the input and grouping options of the earlier run, or start a new job log";

    /** A number of inputs that must be divided among exactly this many jobs. */
    public record Span(long inputs, long jobs) {}

    // By job number. A checksum is stored plus one, and only if the job is skipped, so a failed job's inputs may be corrected.
    private final SparseArray firsts = new SparseArray();
    private final SparseArray lasts = new SparseArray();
    private final SparseArray checksums = new SparseArray();

    /** A job number for each grouping in the log. Entries without a note count as the empty grouping. */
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

    /** Returns why the log cannot be resumed with a grouping; empty if it can. */
    public Optional<String> conflict(Grouping grouping) {
        return groupings.entrySet().stream()
                .filter(logged -> !logged.getKey().equals(grouping.describe()))
                .findFirst()
                .map(logged -> "cannot resume: job " + logged.getValue() + " was logged "
                        + (logged.getKey().isEmpty() ? "without its range of inputs" : "with " + new Bytes(logged.getKey()))
                        + ", but this run " + (grouping.formsBatches() ? "uses " + grouping.describe() : "does not group inputs") + REMEDY);
    }

    /** Returns the position of the last input in the log; 0 if there is none. */
    public long lastInput() {
        return lasts.get(lastNumber);
    }

    /**
     * Returns the inputs of a logged job, or those in the gap before the next logged job; empty after the last one. The job number must
     * not decrease between calls.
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

    /** Throws an {@link InputException} if a job is to be skipped, but the earlier run had other inputs for it. */
    public void verify(Job job) {
        long expected = checksums.get(job.number());
        if (expected != 0 && expected != BatchNote.of(job.batch().orElseThrow()).checksum() + 1) {
            throw new InputException("cannot resume: the job log has other inputs for " + job.toShortString() + REMEDY);
        }
    }
}
