package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.PackedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The inputs of a job that was formed by grouping or splitting lines.
 *
 * @param firstInput the 1-based position of the batch's first input among all inputs of the run
 * @param firstLine the number of the line on which the first input starts
 * @param lastLine the number of the line on which the last input starts
 */
public record Batch(List<Bytes> inputs, long firstInput, long firstLine, long lastLine, Grouping grouping) {

    /** Combines inputs into one job. If any inputs are invalid, the job inherits the first {@linkplain Job#problem problem}. */
    public static Job toJob(long number, List<Job> inputs, long firstInput, Grouping grouping) {
        List<Bytes> contents = new ArrayList<>(inputs.size());
        boolean hasColumns = false;
        String problem = "";
        for (Job input : inputs) {
            contents.add(input.content());
            hasColumns |= input.isEmptyRow() || input.arguments().size() != 1 || !input.arguments().get(0).equals(input.content());
            if (problem.isEmpty() && !input.problem().isEmpty()) {
                problem = (inputs.size() == 1 ? "" : "line " + input.number() + ": ") + input.problem();
            }
        }
        Job first = inputs.getFirst();
        var packed = PackedList.of(contents);
        var arguments = hasColumns ? columns(inputs) : packed;
        var batch = new Batch(packed, firstInput, first.number(), inputs.getLast().number(), grouping);
        return new Job(
                number, number, packed.joined(), arguments, first.columnNames(),
                first.readAt(), problem, StandardInput.EMPTY, Optional.of(batch), arguments.isEmpty());
    }

    private static PackedList columns(List<Job> rows) {
        List<Bytes> columns = new ArrayList<>();
        for (Job row : rows) {
            columns.addAll(row.isEmptyRow() ? List.of() : row.arguments());
        }
        return PackedList.of(columns);
    }

    /** Returns text like {@code lines 3-4} or {@code line 3}. */
    public String location() {
        return firstLine == lastLine ? "line " + firstLine : "lines " + firstLine + "-" + lastLine;
    }
}
