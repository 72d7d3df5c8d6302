package dev.braid.cli.input;

import dev.braid.cli.input.CsvSyntax.Kind;
import java.util.List;
import java.util.Optional;

/**
 * Detects the column separator of a table. Samples only a few rows, because no job can start until the separator is known.
 *
 * <p>If the header contains no separator, the table has one column. Otherwise, the detector picks the separator that gives all rows the
 * same number of fields or, failing that, the only separator that occurs. Values such as URLs often contain a semicolon or a vertical bar,
 * so a table without a header is read as comma-separated unless the other separator occurs in most of the sampled rows.
 */
final class CsvDetector {

    private static final int SAMPLE_ROWS = 10;
    private static final int MAX_SAMPLE_BYTES = 65_536;

    /** The prefix of an optional first line that declares the separator, which is an Excel convention. */
    private static final String SEPARATOR_LINE = "sep=";

    private final Header header;
    private final List<Candidate> candidates = CsvSyntax.USUAL.stream().map(Candidate::new).toList();
    private final StringBuilder sample = new StringBuilder();

    CsvDetector(Header header) {
        this.header = header;
    }

    /** Returns the syntax of a complete table, or empty if the separator is ambiguous. */
    static Optional<CsvSyntax> detect(String text, Header header) {
        var detector = new CsvDetector(header);
        int at = 0;
        while (at < text.length() && detector.add(text.charAt(at))) {
            at++;
        }
        return detector.finish();
    }

    /** Adds a character to the sample. Returns whether more are needed. */
    boolean add(char c) {
        sample.append(c);
        int rows = Integer.MAX_VALUE;
        for (Candidate candidate : candidates) {
            candidate.add(c);
            rows = Math.min(rows, candidate.rows);
        }
        return sample.length() < MAX_SAMPLE_BYTES && !(CsvSyntax.isLineEnd(c) && isEnough(rows));
    }

    /** Returns whether the rows so far allow a decision, even if more rows would give a better one. */
    boolean canDecide() {
        return candidates.stream().allMatch(candidate -> candidate.rows > 0) && choose().isPresent();
    }

    /** Finishes sampling and returns the detected syntax, or empty if it is ambiguous. */
    Optional<CsvSyntax> finish() {
        if (hasSeparatorLine()) {
            return Optional.of(new CsvSyntax(sample.charAt(SEPARATOR_LINE.length())));
        }
        for (Candidate candidate : candidates) {
            boolean isTruncated = sample.length() >= MAX_SAMPLE_BYTES || candidate.scanner.isInQuotes();
            if (candidate.rows == 0 || !isTruncated) {
                candidate.endRow();
            }
            if (candidate.rows == 0) {
                return Optional.of(candidate.syntax); // there are only empty rows
            }
        }
        return choose();
    }

    /** Returns the sampled text, excluding any {@code sep=} line. */
    String sampledRows() {
        return hasSeparatorLine() ? "" : sample.toString();
    }

    boolean hasSeparatorLine() {
        int end = SEPARATOR_LINE.length() + 1;
        return sample.length() == end + 1 && sample.indexOf(SEPARATOR_LINE) == 0 && CsvSyntax.isLineEnd(sample.charAt(end));
    }

    private boolean isEnough(int rows) {
        if (hasSeparatorLine() || (rows > 0 && header.isPresent() && startsWithOneColumn())) {
            return true;
        }
        List<Candidate> regular = regularCandidates();
        return rows >= SAMPLE_ROWS ? choose().isPresent() : rows > 1 && regular.size() == 1 && isTrusted(regular.getFirst());
    }

    private Optional<CsvSyntax> choose() {
        if (header.isPresent() && startsWithOneColumn()) {
            return Optional.of(CsvSyntax.ONE_COLUMN);
        }
        List<Candidate> regular = regularCandidates();
        List<Candidate> possible = regular.isEmpty() ? candidates.stream().filter(candidate -> candidate.maxWidth > 1).toList() : regular;
        if (possible.size() != 1) {
            return possible.isEmpty() ? Optional.of(CsvSyntax.COMMA) : Optional.empty();
        }
        Candidate only = possible.getFirst();
        return Optional.of(2 * only.splitRows > only.rows || isTrusted(only) ? only.syntax : CsvSyntax.COMMA);
    }

    private boolean startsWithOneColumn() {
        return candidates.stream().allMatch(candidate -> candidate.firstWidth == 1);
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
        private final CsvSyntax.Scanner scanner;
        private int rows;
        private int splitRows;
        private int firstWidth;
        private int minWidth = Integer.MAX_VALUE;
        private int maxWidth;
        private boolean hasStrayQuote;

        // The current row.
        private int width = 1;
        private boolean hasContent;
        private boolean isAfterQuote;

        Candidate(CsvSyntax syntax) {
            this.syntax = syntax;
            this.scanner = syntax.new Scanner();
        }

        void add(char c) {
            Kind kind = scanner.next(c);
            hasStrayQuote |= kind == Kind.TEXT && !scanner.isInQuotes() && (isAfterQuote || c == '"');
            hasContent |= kind.isContent(c);
            isAfterQuote = kind == Kind.QUOTE;
            if (kind == Kind.FIELD_END) {
                width++;
            } else if (kind == Kind.RECORD_END) {
                endRow();
            }
        }

        void endRow() {
            if (hasContent) {
                firstWidth = rows == 0 ? width : firstWidth;
                minWidth = Math.min(minWidth, width);
                maxWidth = Math.max(maxWidth, width);
                splitRows += width > 1 ? 1 : 0;
                rows++;
            }
            width = 1;
            hasContent = false;
        }

        /** Returns whether all rows have the same number of fields (at least two), and quotes enclose only whole fields. */
        boolean isRegular() {
            return minWidth > 1 && minWidth == maxWidth && !hasStrayQuote;
        }
    }
}
