package dev.braid.clients;

import static dev.braid.clients.Variant.NAIVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads docs/clients.md and this module's results.md. */
final class Page {

    private Page() {}

    static String text() throws IOException {
        return Files.readString(Path.of("../../docs/clients.md"));
    }

    /** Finds the table in results.md that has the given column, and returns that column's cell in the given row. */
    static String cell(String row, String column) throws IOException {
        List<List<String>> table = Files.readString(Path.of("results.md")).lines()
                .map(line -> Stream.of(line.split("\\|")).skip(1).map(String::strip).toList())
                .dropWhile(cells -> !cells.contains(column))
                .takeWhile(cells -> !cells.isEmpty())
                .toList();
        return table.stream()
                .filter(cells -> cells.getFirst().equals(row))
                .findFirst()
                .orElseThrow(() -> new AssertionError("results.md has no table with the row " + row + " and the column " + column))
                .get(table.getFirst().indexOf(column));
    }

    /** Returns one side of a "naive → documented" cell in the results table. */
    static String requests(Client client, Variant variant, String column) throws IOException {
        return cell(client.toString(), column).split(" → ")[variant == NAIVE ? 0 : 1];
    }
}
