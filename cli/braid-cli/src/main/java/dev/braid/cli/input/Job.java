package dev.braid.cli.input;

import dev.braid.cli.script.Expansion;
import dev.braid.cli.text.Bytes;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A unit of work for {@code braid run}: the input for one execution of the user's command.
 *
 * <p>Each input line starts as a job of its own. Later {@linkplain JobSource sources} may combine it with lines from other inputs, split it
 * into columns or words, or group it with its neighbors into a {@link Batch}. An instance may therefore be an intermediate value, such as a
 * table row, that never runs by itself. With {@code --pipe} or {@code --pipe-part}, a job represents a block of input instead.
 *
 * @param position the 1-based position in the input, which starts out as the line number and determines the order of the output
 * @param number the job number, which is the same as {@code position} unless a resumed run finds that the lines have moved
 * @param content the text as it was read; combined or grouped inputs are joined with spaces
 * @param arguments one argument per input or column
 * @param columnNames the argument names from the header, if any; trailing arguments may have no name
 * @param readAt when the job's input was read
 * @param problem the reason why the job cannot run, or an empty string if it can
 * @param standardInput the standard input of the job's process
 * @param batch present if the job was formed by grouping or splitting lines, in which case {@code number} is not a line number
 * @param isEmptyRow whether this is a table row of only tabs and spaces, or a job made of such rows. These rows are not skipped until jobs
 *     have been formed, because they count toward the job numbers and input ranges in stored job logs
 */
public record Job(
        long position, long number, Bytes content, List<Bytes> arguments, List<Bytes> columnNames, Instant readAt, String problem,
        StandardInput standardInput, Optional<Batch> batch, boolean isEmptyRow) {

    private static final int MAX_LENGTH = 200;
    private static final int MAX_SHORT_LENGTH = 40;

    public Job(
            long number, Bytes content, List<Bytes> arguments, List<Bytes> columnNames, Instant readAt, String problem,
            StandardInput standardInput) {
        this(number, number, content, arguments, columnNames, readAt, problem, standardInput, Optional.empty(), false);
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

    public int inputCount() {
        return batch.isPresent() ? batch.get().inputs().size() : 1;
    }

    public Expansion expansion() {
        return batch.isPresent() ? batch.get().grouping().expansion() : Expansion.JOINED;
    }

    /** Returns a copy with the given arguments. */
    public Job withArguments(List<Bytes> others) {
        return new Job(position, number, content, others, columnNames, readAt, problem, standardInput, batch, isEmptyRow);
    }

    /** Returns a copy that is an {@linkplain #isEmptyRow empty row}. */
    Job asEmptyRow() {
        return new Job(position, number, content, arguments, columnNames, readAt, problem, standardInput, batch, true);
    }

    /** Returns a copy that is not skipped, even if all its columns are empty. */
    public Job asRegularRow() {
        return new Job(position, number, content, arguments, columnNames, readAt, problem, standardInput, batch, false);
    }

    /** Returns a copy in which the content and every argument are replaced with {@code text}. */
    public Job replacing(Bytes text) {
        return new Job(number, text, Collections.nCopies(arguments.size(), text), columnNames, readAt, problem, standardInput);
    }

    /** Returns this job without its standard input, which may be large. */
    public Job withoutInput() {
        return standardInput.size() == 0 ? this : withInput(StandardInput.EMPTY);
    }

    /** Returns a copy with the given standard input. */
    public Job withInput(StandardInput input) {
        return new Job(position, number, content, arguments, columnNames, readAt, problem, input, batch, isEmptyRow);
    }

    /** Returns a copy with another job number, but the same position. */
    public Job withNumber(long newNumber) {
        return new Job(position, newNumber, content, arguments, columnNames, readAt, problem, standardInput, batch, isEmptyRow);
    }

    /** Returns a copy with the given column names and job number. */
    Job withNames(List<Bytes> names, long newNumber) {
        return new Job(newNumber, newNumber, content, arguments, names, readAt, problem, standardInput, batch, isEmptyRow);
    }

    /** Returns a copy with the given problem. Returns this job if {@code found} is empty or the job already has a problem. */
    public Job withProblem(String found) {
        return found.isEmpty() || !problem.isEmpty()
                ? this
                : new Job(position, number, content, arguments, columnNames, readAt, found, standardInput, batch, isEmptyRow);
    }

    /** Returns a job that has this job's arguments followed by the other job's arguments. */
    Job with(Job other, long newNumber) {
        Bytes bothContents = new Bytes(content.latin1() + " " + other.content.latin1());
        List<Bytes> names = columnNames.isEmpty() ? columnNames : concat(columnNames, other.columnNames);
        var both = new Job(newNumber, bothContents, concat(arguments, other.arguments), names, readAt, problem, standardInput);
        return (isEmptyRow || other.isEmptyRow ? both.asEmptyRow() : both).withProblem(other.problem);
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
        return batch.map(Batch::location).orElseGet(() -> "line " + position);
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
