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
    public static Job toJob(long number, List<Job> lines, long firstInput, Grouping grouping) {
        List<Bytes> contents = new ArrayList<>(lines.size());
        boolean hasColumns = false;
        String problem = "";
        for (Job line : lines) {
            contents.add(line.content());
            hasColumns |= line.arguments().size() != 1 || !line.arguments().get(0).equals(line.content());
            if (problem.isEmpty() && !line.problem().isEmpty()) {
                problem = (lines.size() == 1 ? "" : "line " + line.number() + ": ") + line.problem();
            }
        }
        Job first = lines.getFirst();
        var inputs = PackedList.of(contents);
        var arguments = hasColumns ? PackedList.of(lines.stream().flatMap(line -> line.arguments().stream()).toList()) : inputs;
        var batch = new Batch(inputs, firstInput, first.number(), lines.getLast().number(), grouping);
        return new Job(
                number, inputs.joined(), arguments, first.columnNames(),
                first.readAt(), problem, StandardInput.EMPTY, Optional.of(batch));
    }

    /** Returns text like {@code lines 3-4} or {@code line 3}. */
    public String location() {
        return firstLine == lastLine ? "line " + firstLine : "lines " + firstLine + "-" + lastLine;
    }
}
