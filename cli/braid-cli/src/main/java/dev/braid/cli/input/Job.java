package dev.braid.cli.input;

import dev.braid.cli.script.Expansion;
import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A line of the input: one task of {@code braid run}.
 *
 * @param number from 1
 * @param content the text as read; lines of several inputs are joined by spaces
 * @param arguments one per input or column
 * @param columnNames the names of the arguments, or of the first ones; empty if they have none
 * @param readAt when the line was read
 * @param problem why no command can be run for the line; empty if one can
 * @param standardInput what the process of the line reads
 * @param batch present if inputs were grouped or split into this job, in which case {@code number} counts jobs instead of lines
 */
public record Job(
        long number, Bytes content, List<Bytes> arguments, List<Bytes> columnNames, Instant readAt, String problem,
        StandardInput standardInput, Optional<Batch> batch) {

    private static final int MAX_LENGTH = 200;
    private static final int MAX_SHORT_LENGTH = 40;

    public Job(
            long number, Bytes content, List<Bytes> arguments, List<Bytes> columnNames, Instant readAt, String problem,
            StandardInput standardInput) {
        this(number, content, arguments, columnNames, readAt, problem, standardInput, Optional.empty());
    }

    public Job(long number, Bytes content, Instant readAt) {
        this(number, content, readAt, "");
    }

    Job(long number, Bytes content, Instant readAt, String problem) {
        this(number, content, List.of(content), List.of(), readAt, problem, StandardInput.EMPTY);
    }

    /** Returns whether the job reads a block of the input instead of getting arguments. */
    public boolean isBlock() {
        return arguments.isEmpty();
    }

    /**
     * Returns whether this is a row of only tabs, or a job made of such rows. They are skipped only after jobs are formed, because the job
     * numbers and input ranges in stored job logs count them. Blocks have no arguments either, so the caller must rule them out.
     */
    public boolean isEmptyRow() {
        return arguments.isEmpty();
    }

    public int inputCount() {
        return batch.isPresent() ? batch.get().inputs().size() : 1;
    }

    public Expansion expansion() {
        return batch.isPresent() ? batch.get().grouping().expansion() : Expansion.JOINED;
    }

    /** Returns a copy with other arguments. */
    public Job withArguments(List<Bytes> others) {
        return new Job(number, content, others, columnNames, readAt, problem, standardInput, batch);
    }

    /** Returns a copy with one text in place of its content and of each argument. */
    public Job replacing(Bytes text) {
        return new Job(number, text, Collections.nCopies(arguments.size(), text), columnNames, readAt, problem, standardInput);
    }

    /** Returns a copy without the text for standard input, which may be large. */
    public Job withoutInput() {
        return standardInput.size() == 0 ? this : new Job(number, content, arguments, columnNames, readAt, problem, StandardInput.EMPTY);
    }

    /** Returns a copy whose arguments have names. */
    Job withNames(List<Bytes> names, long newNumber) {
        return new Job(newNumber, content, arguments, names, readAt, problem, standardInput);
    }

    /** Returns a copy with a problem, unless it is empty or this line has one already. */
    public Job withProblem(String found) {
        return found.isEmpty() || !problem.isEmpty()
                ? this
                : new Job(number, content, arguments, columnNames, readAt, found, standardInput, batch);
    }

    /** Returns this line with the arguments of another line appended. */
    Job with(Job other, long newNumber) {
        Bytes bothContents = new Bytes(content.latin1() + " " + other.content.latin1());
        List<Bytes> names = columnNames.isEmpty() ? columnNames : concat(columnNames, other.columnNames);
        List<Bytes> both = isEmptyRow() || other.isEmptyRow() ? List.of() : concat(arguments, other.arguments);
        return new Job(newNumber, bothContents, both, names, readAt, problem, standardInput).withProblem(other.problem);
    }

    private static List<Bytes> concat(List<Bytes> first, List<Bytes> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    @Override
    public String toString() {
        return location() + " " + quotedText(MAX_LENGTH);
    }

    /** Returns text like {@code line 57} or {@code lines 3-4}. */
    private String location() {
        return batch.map(Batch::location).orElseGet(() -> "line " + number);
    }

    /** Returns text like {@code line 57 ("example.org")}, short enough for use within a sentence. */
    public String toShortString() {
        return location() + " " + quotedText(MAX_SHORT_LENGTH);
    }

    private String quotedText(int maxLength) {
        String text = content.toString();
        return "(\"" + (text.length() <= maxLength ? text : text.substring(0, maxLength - 1) + "…") + "\")";
    }
}
