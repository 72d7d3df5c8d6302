package dev.braid.cli.input;

import dev.braid.cli.input.CsvRows.Ending;
import dev.braid.cli.input.CsvRows.Row;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Terminates each CSV record with a NUL, because fields may contain line breaks. A record whose fields are all blank becomes an empty
 * record, since that is how spreadsheets export an empty row. Not thread-safe.
 *
 * <p>The parser gets only the lines that have arrived, and a record that ends inside quotes is parsed again after the next read. If the
 * parser read the stream itself, it would block while finished records are waiting to run.
 */
final class CsvStream extends ChunkStream {

    static final Separator RECORD_END = new Separator((byte) 0, Separator.Mode.RECORDS);

    private static final int MAX_SAMPLE_BYTES = 65_536;
    private static final int SHOWN_BYTES = 1_000;

    private static final String CONTAINS_NUL = "contains a NUL byte, which is not valid in CSV; is this UTF-16 without a byte order mark?";
    private static final String TOO_LONG =
            "starts a row of more than " + (Limits.MAX_LINE_BYTES >> 20) + " MB; check its quotes and line endings";

    /** An optional first line that declares the separator, which is an Excel convention. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("sep=([^\"\r\n])(?=[\r\n])");

    private final InputStream text;
    private final InputGuard guard;
    private final Header header;
    private final boolean keepsTrailingLines;
    private final byte[] buffer = new byte[65_536];

    /** The text that has been read, starting with the next record. */
    private final StringBuilder unparsed = new StringBuilder();

    private final StringBuilder records = new StringBuilder();
    private long lineNumber = 1;
    private boolean skipsRecord;
    private boolean isStarted;
    private char lastDiscarded;
    private boolean isEnd;

    /** The number of empty lines that are held back, because they are dropped if no row follows. */
    private long emptyLines;

    /** Thrown once the records before the error have been read. */
    private @Nullable InputException failure;

    /** Set by the reader thread before it hands the first record to another thread. */
    private volatile Optional<CsvSyntax> syntax;

    /** Whether the file itself has declared the syntax; written like {@link #syntax}. */
    private volatile boolean isDeclared;

    CsvStream(InputStream text, LineFormat.Table table, Header header, InputGuard guard) {
        this.text = text;
        this.guard = guard;
        this.header = header;
        this.syntax = table.syntax();
        this.keepsTrailingLines = table.isLinked();
        this.skipsRecord = header.skipsFirstLine();
    }

    /** Returns the syntax of the table. Must be called after a record was read. */
    CsvSyntax syntax() {
        return syntax.orElseThrow();
    }

    /** Must be called after a record was read. */
    boolean isDeclared() {
        return isDeclared;
    }

    @Override
    void readChunk() throws IOException {
        records.setLength(0);
        while (records.isEmpty() && !(isEnd && unparsed.isEmpty()) && failure == null) {
            if (!isEnd) {
                int count = text.read(buffer);
                isEnd = count < 0;
                unparsed.append(Bytes.of(buffer, 0, Math.max(0, count)).latin1());
            }
            parse();
        }
        if (records.isEmpty() && failure != null) {
            throw failure;
        }
        setChunk(new Bytes(records.toString()).toArray(), records.length());
    }

    private void parse() throws IOException {
        if (skipsRecord) {
            skipRecord();
        }
        isStarted = isStarted || (!skipsRecord && start());
        if (isStarted) {
            keepRecords();
        }
        if (failure == null && records.isEmpty() && unparsed.length() > Limits.MAX_LINE_BYTES) {
            fail(TOO_LONG);
        }
    }

    /** Returns the whole lines that have not been parsed. At the end of the input, that includes an unterminated line. */
    private String lines() {
        int end = Math.max(unparsed.lastIndexOf("\n"), unparsed.lastIndexOf("\r")) + 1;
        return isEnd && end < unparsed.length() ? unparsed + "\n" : unparsed.substring(0, end);
    }

    /**
     * Discards the first record, if it has arrived. That record may be a title, so it is excluded from separator detection, any common
     * separator is accepted in it, and a stray quote ends it with its first line.
     */
    private void skipRecord() throws IOException {
        String lines = lines();
        if (syntax.isEmpty()) {
            for (CsvSyntax usual : CsvSyntax.USUAL) {
                lines = lines.replace(usual.separator(), ',');
            }
        }
        Row row = new CsvRows(lines, syntax.orElse(CsvSyntax.COMMA)).next();
        if (row != null && row.ending() != Ending.OPEN_QUOTE) {
            skipsRecord = false;
            discard(CsvRows.after(lines, row.end()));
        } else if (row != null && isEnd) {
            guard.confirmLastRecord();
            fail(row.problem());
        }
    }

    /** Determines the syntax. Returns false if that needs more input. */
    private boolean start() {
        String lines = lines();
        Matcher declaration = SEPARATOR_LINE.matcher(lines);
        if (declaration.lookingAt()) {
            syntax = syntax.or(() -> Optional.of(new CsvSyntax(declaration.group(1).charAt(0))));
            isDeclared = true;
            discard(CsvRows.after(lines, declaration.end()));
            return true;
        }
        if (syntax.isEmpty()) {
            var detector = new CsvDetector(lines, header);
            boolean isPaused = lines.length() == unparsed.length(); // decide early then, so that the first job is not delayed
            boolean isFull = !lines.isEmpty() && unparsed.length() >= MAX_SAMPLE_BYTES;
            if (isEnd || isFull || detector.isCertain() || (isPaused && detector.canDecide())) {
                syntax = Optional.of(detector.syntax().orElseThrow(detector::ambiguity));
            }
        }
        return syntax.isPresent() && (isEnd || !lines.isEmpty());
    }

    /** Moves the whole records to {@link #records}, up to the first invalid one. */
    private void keepRecords() throws IOException {
        String lines = lines();
        var rows = new CsvRows(lines, syntax());
        int nul = lines.indexOf(RECORD_END.character());
        int parsed = 0;
        String problem = "";
        for (Row row = rows.next(); row != null; row = rows.next()) {
            if (row.ending() == Ending.OPEN_QUOTE || row.end() == unparsed.length()) {
                if (!isEnd || !records.isEmpty()) {
                    break; // the earlier records may run even if this one has been cut short
                }
                guard.confirmLastRecord();
            }
            boolean isTooLong = row.end() - row.start() > Limits.MAX_LINE_BYTES;
            problem = nul >= 0 && nul < row.end() ? CONTAINS_NUL : isTooLong ? TOO_LONG : row.problem();
            if (!problem.isEmpty()) {
                break;
            }
            keep(row, lines);
            parsed = CsvRows.after(lines, row.end());
        }
        discard(parsed);
        if (!problem.isEmpty()) {
            fail(problem);
        }
    }

    private void keep(Row row, String lines) {
        char previous = row.start() == 0 ? lastDiscarded : lines.charAt(row.start() - 1);
        if (previous == '\r' && lines.startsWith("\r\n", row.start())) {
            return; // CR CR LF, which Python writes on Windows, ends one record
        }
        if (row.start() == row.end() && !keepsTrailingLines) {
            emptyLines++;
            return;
        }
        for (; emptyLines > 0; emptyLines--) {
            records.append('\0');
        }
        records.append(lines, row.start(), row.isBlank() ? row.start() : row.end()).append('\0');
    }

    /** Discards the first {@code length} characters, and counts their lines. */
    private void discard(int length) {
        int end = Math.min(length, unparsed.length());
        for (int i = 0; i < end; i++) {
            char c = unparsed.charAt(i);
            lineNumber += c == '\r' || (c == '\n' && lastDiscarded != '\r') ? 1 : 0;
            lastDiscarded = c;
        }
        unparsed.delete(0, end);
    }

    /** Reports a problem with the next record. */
    private void fail(String problem) {
        String line = unparsed.substring(0, Math.min(unparsed.length(), SHOWN_BYTES)).lines().findFirst().orElse("");
        failure = new InputException(new Job(lineNumber, new Bytes(line), Instant.EPOCH).toShortString() + " " + problem);
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
