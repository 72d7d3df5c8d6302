package dev.braid.cli.input;

import dev.braid.cli.input.CsvRows.Ending;
import dev.braid.cli.input.CsvRows.Row;
import java.util.List;
import java.util.Optional;

/**
 * Detects the column separator of a table. Samples only a few rows, because no job can start until the separator is known.
 *
 * <p>If the header contains no separator, the table has one column. Otherwise, the detector picks the separator that gives all rows the
 * same number of fields or, failing that, the only separator that occurs. Values such as URLs often contain a semicolon or a vertical bar,
 * so without a header, a separator other than the comma must occur in most of the sampled rows. Anything else is ambiguous.
 */
final class CsvDetector {

    /** Without a header, separators that split this many rows evenly are equally plausible, whatever a later row suggests. */
    private static final int TIE_ROWS = 5;

    private static final int SAMPLE_ROWS = 10;

    private final Header header;
    private final List<Candidate> candidates;
    private int rows;

    /** @param text the first lines of the table, including the last line's ending */
    CsvDetector(String text, Header header) {
        this.header = header;
        this.candidates = CsvSyntax.USUAL.stream().map(syntax -> new Candidate(text, syntax)).toList();
        while (!isCertain() && addRow()) {
            rows++;
        }
    }

    /** Returns whether more rows would not change the result. */
    boolean isCertain() {
        if ((rows > 0 && hasHeaderOfOneColumn()) || (rows >= TIE_ROWS && isTied())) {
            return true;
        }
        List<Candidate> regular = regularCandidates();
        return rows >= SAMPLE_ROWS
                ? syntax().isPresent() || possibleCandidates().size() == 1
                : rows > 1 && regular.size() == 1 && isTrusted(regular.getFirst());
    }

    /** Returns whether the rows so far allow a decision, even if more rows would give a better one. */
    boolean canDecide() {
        return candidates.stream().allMatch(candidate -> candidate.rows > 0 && !candidate.startsWithOpenQuote) && syntax().isPresent();
    }

    /** Returns the detected syntax, or empty if it is ambiguous. */
    Optional<CsvSyntax> syntax() {
        if (hasHeaderOfOneColumn()) {
            return Optional.of(CsvSyntax.ONE_COLUMN);
        }
        for (Candidate candidate : candidates) {
            if (candidate.rows == 0) {
                return Optional.of(candidate.syntax); // there are only empty rows
            }
        }
        List<Candidate> possible = possibleCandidates();
        if (possible.size() != 1) {
            return possible.isEmpty() ? Optional.of(CsvSyntax.COMMA) : Optional.empty();
        }
        Candidate only = possible.getFirst();
        return 2 * only.splitRows > only.rows || isTrusted(only) ? Optional.of(only.syntax) : Optional.empty();
    }

    /** Returns the error for an ambiguous separator. */
    InputException ambiguity() {
        return new InputException("cannot detect the column separator; specify it with "
                + String.join(" or ", possibleCandidates().stream().map(candidate -> candidate.syntax.option()).toList())
                + ", or omit --csv for a plain list");
    }

    private boolean addRow() {
        boolean hasRow = false;
        for (Candidate candidate : candidates) {
            hasRow |= candidate.addRow();
        }
        return hasRow;
    }

    /** Returns whether the table has no header, and several separators split the sampled rows evenly. */
    private boolean isTied() {
        return !header.isPresent() && regularCandidates().size() > 1;
    }

    private boolean hasHeaderOfOneColumn() {
        return header.isPresent() && candidates.stream().allMatch(candidate -> candidate.firstWidth == 1);
    }

    private List<Candidate> possibleCandidates() {
        List<Candidate> regular = regularCandidates();
        return regular.isEmpty() ? candidates.stream().filter(candidate -> candidate.maxWidth > 1).toList() : regular;
    }

    private List<Candidate> regularCandidates() {
        return candidates.stream().filter(Candidate::isRegular).toList();
    }

    private boolean isTrusted(Candidate candidate) {
        return header.isPresent() || candidate.syntax.separator() == ',';
    }

    /** Statistics for the sample when it is parsed with a particular separator. A width is the number of fields in a nonempty row. */
    private static final class Candidate {

        private final CsvSyntax syntax;
        private final CsvRows unread;
        private int rows;
        private int splitRows;
        private int firstWidth;
        private int minWidth = Integer.MAX_VALUE;
        private int maxWidth;
        private boolean hasStrayQuote;
        private boolean startsWithOpenQuote;

        Candidate(String text, CsvSyntax syntax) {
            this.syntax = syntax;
            this.unread = new CsvRows(text, syntax);
        }

        /** Counts the next nonempty row. Returns false if the sample has no more whole rows. */
        boolean addRow() {
            Row row = unread.next();
            while (row != null && row.isBlank()) {
                row = unread.next();
            }
            if (row == null || (row.ending() == Ending.OPEN_QUOTE && rows > 0)) {
                return false;
            }
            int width = row.fields().size();
            firstWidth = rows == 0 ? width : firstWidth;
            minWidth = Math.min(minWidth, width);
            maxWidth = Math.max(maxWidth, width);
            splitRows += width > 1 ? 1 : 0;
            rows++;
            hasStrayQuote |= row.hasStrayQuote() || row.ending() == Ending.TEXT_AFTER_QUOTE;
            startsWithOpenQuote = row.ending() == Ending.OPEN_QUOTE;
            return !startsWithOpenQuote;
        }

        /** Returns whether all rows have the same number of fields (at least two), and quotes enclose only whole fields. */
        boolean isRegular() {
            return minWidth > 1 && minWidth == maxWidth && !hasStrayQuote;
        }
    }
}
