package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * A quoted value that {@code --colsep} has split into several columns, such as {@code "Smith, Ann"}.
 *
 * @param first the index of the column with the opening quote of the row's first such value
 * @param last the index of the column with the closing quote of its last one
 */
public record CutValue(int first, int last) {

    /** Finds the cut values of a row. A quote that is never closed, or that does not start a column, is ordinary text. */
    public static Optional<CutValue> in(List<Bytes> columns) {
        int first = -1;
        int last = -1;
        int open = -1;
        for (int i = 0; i < columns.size(); i++) {
            String text = columns.get(i).latin1();
            if (text.indexOf('"') < 0 || text.chars().filter(c -> c == '"').count() % 2 == 0) {
                continue;
            }
            if (open >= 0 && text.endsWith("\"")) {
                first = first < 0 ? open : first;
                last = i;
                open = -1;
            } else {
                open = text.startsWith("\"") ? i : -1;
            }
        }
        return first < 0 ? Optional.empty() : Optional.of(new CutValue(first, last));
    }
}
