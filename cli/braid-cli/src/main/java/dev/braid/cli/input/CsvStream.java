package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Terminates each CSV record with a NUL, because fields may contain line breaks. A record whose fields are all blank becomes an empty
 * record, since that is how spreadsheets export an empty row. Not thread-safe.
 */
final class CsvStream extends ChunkStream {

    static final Separator RECORD_END = new Separator((byte) 0, Separator.Mode.RECORDS);

    private final InputStream text;
    private final InputGuard guard;
    private final Header header;
    private final boolean keepsTrailingLines;
    private final byte[] buffer = new byte[65_536];
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    /** Buffers the current record for as long as all its fields are blank. */
    private final ByteArrayOutputStream undecided = new ByteArrayOutputStream();

    private long lineNumber = 1;
    private long quoteLineNumber;
    private boolean isEmptyRecord = true;
    private byte previous;

    /** The number of record terminators not yet written. Empty lines are held back because they are dropped if no row follows. */
    private long pendingEnds;

    /** Set by the reader thread before it hands the first record to another thread. */
    private volatile Optional<CsvSyntax> syntax;

    private CsvSyntax.@Nullable Scanner scanner;

    CsvStream(InputStream text, LineFormat.Table table, Header header, InputGuard guard) {
        this.text = text;
        this.guard = guard;
        this.header = header;
        this.syntax = table.syntax();
        this.keepsTrailingLines = table.isLinked();
    }

    /** Returns the syntax of the table. Must be called after a record was read. */
    CsvSyntax syntax() {
        return syntax.orElseThrow();
    }

    @Override
    void readChunk() throws IOException {
        kept.reset();
        CsvSyntax.Scanner current = scanner == null ? start() : scanner;
        scanner = current;
        while (kept.size() == 0) {
            int count = text.read(buffer);
            if (count < 0) {
                requireClosedQuotes(current);
                if (isEmptyRecord && undecided.size() > 0) {
                    guard.confirmLastRecord();
                    keep((byte) '\n', CsvSyntax.Kind.RECORD_END);
                }
                break;
            }
            endRecords(current, buffer, count);
        }
        setChunk(kept.toByteArray(), kept.size());
    }

    /** Reads enough input to determine the syntax, and returns a scanner for the rest. */
    private CsvSyntax.Scanner start() throws IOException {
        if (header.skipsFirstLine()) {
            skipRecord();
        }
        var detector = new CsvDetector(header);
        for (int c = text.read(); c >= 0; c = text.read()) {
            // Even if the syntax was specified, there may be a "sep=" line to skip. If the stream pauses, decide early so that the first
            // job is not delayed.
            if (!detector.add((char) c)
                    || (CsvSyntax.isLineEnd((char) c) && (syntax.isPresent() || (text.available() == 0 && detector.canDecide())))) {
                break;
            }
        }
        CsvSyntax found = syntax.or(detector::finish).orElseThrow(() -> new IOException(
                "cannot detect the column separator; specify it, as in --colsep ';', or omit --csv for a plain list"));
        syntax = Optional.of(found);
        CsvSyntax.Scanner started = found.new Scanner();
        lineNumber += detector.hasSeparatorLine() ? 1 : 0;
        byte[] sample = new Bytes(detector.sampledRows()).toArray();
        endRecords(started, sample, sample.length);
        return started;
    }

    /**
     * Discards the first record. That record may be a title, so it is excluded from separator detection, and any common separator is
     * accepted in it.
     */
    private void skipRecord() throws IOException {
        CsvSyntax.Scanner skipping = syntax.orElse(CsvSyntax.COMMA).new Scanner();
        for (int c = text.read(); c >= 0; c = text.read()) {
            boolean isSeparator = syntax.isEmpty() && CsvSyntax.USUAL.contains(new CsvSyntax((char) c));
            if (scan(skipping, isSeparator ? (byte) ',' : (byte) c) == CsvSyntax.Kind.RECORD_END) {
                previous = (byte) c;
                return;
            }
        }
        requireClosedQuotes(skipping);
    }

    private void requireClosedQuotes(CsvSyntax.Scanner current) throws IOException {
        if (current.isInQuotes()) {
            guard.confirmLastRecord();
            throw new IOException("unterminated quote on line " + quoteLineNumber + "; close it, or omit --csv");
        }
    }

    private void endRecords(CsvSyntax.Scanner current, byte[] bytes, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            keep(bytes[i], scan(current, bytes[i]));
        }
    }

    private CsvSyntax.Kind scan(CsvSyntax.Scanner current, byte b) throws IOException {
        if (b == RECORD_END.character()) {
            throw new IOException(
                    "line " + lineNumber + " contains a NUL byte, which is not valid in CSV; is this UTF-16 without a byte order mark?");
        }
        char c = (char) (b & 0xff);
        quoteLineNumber = current.isInQuotes() ? quoteLineNumber : lineNumber;
        lineNumber += CsvSyntax.isLineEnd(c) ? 1 : 0;
        return current.next(c);
    }

    private void keep(byte b, CsvSyntax.Kind kind) throws IOException {
        boolean isEnd = kind == CsvSyntax.Kind.RECORD_END;
        pendingEnds += isEnd && !(previous == '\r' && b == '\n') ? 1 : 0; // CR CR LF, which Python writes on Windows, ends one record
        previous = b;
        boolean isEmptyLine = isEnd && isEmptyRecord && undecided.size() == 0;
        for (; pendingEnds > 0 && (!isEmptyLine || keepsTrailingLines); pendingEnds--) {
            kept.write(RECORD_END.character());
        }
        if (isEmptyRecord && kind.isContent((char) (b & 0xff))) {
            isEmptyRecord = false;
            undecided.writeTo(kept);
        }
        if (isEnd) {
            isEmptyRecord = true;
            undecided.reset();
        } else {
            (isEmptyRecord ? undecided : kept).write(b);
        }
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
