package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends each record of a table with a NUL, because the fields of a record may contain line breaks. Drops records whose fields are all
 * blank, which is how spreadsheets write an empty row. For use by one thread at a time.
 */
final class CsvStream extends ChunkStream {

    static final Separator RECORD_END = Separator.NUL;

    private final InputStream text;
    private final byte[] buffer = new byte[65_536];
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    /** The beginning of the current record, as long as it is empty. */
    private final ByteArrayOutputStream undecided = new ByteArrayOutputStream();

    private long lineNumber = 1;
    private long quoteLineNumber;
    private boolean isEmptyRecord = true;

    /** Set with the first record by the reading thread, before any other thread gets that record. */
    private volatile Optional<CsvSyntax> syntax;

    private CsvSyntax.@Nullable Scanner scanner;

    /** @param syntax empty to find it out from the beginning of the text */
    CsvStream(InputStream text, Optional<CsvSyntax> syntax) {
        this.text = text;
        this.syntax = syntax;
    }

    /** Returns the syntax of the table. Must be called after a record was read. */
    CsvSyntax syntax() {
        return syntax.orElseThrow();
    }

    @Override
    void readChunk() throws IOException {
        kept.reset();
        while (kept.size() == 0) {
            int count = text.read(buffer);
            if (count < 0) {
                if (scanner != null && scanner.isInQuotes()) {
                    throw new IOException("the quote in line " + quoteLineNumber + " has no end, as tables of a spreadsheet have");
                }
                break;
            }
            endRecords(count);
        }
        setChunk(kept.toByteArray(), kept.size());
    }

    private void endRecords(int count) throws IOException {
        int from = 0;
        if (scanner == null) {
            String beginning = Bytes.of(buffer, 0, count).latin1();
            from = CsvSyntax.named(beginning).isPresent() ? beginning.indexOf('\n') : 0;
            scanner = scanner(beginning);
        }
        for (int i = from; i < count; i++) {
            byte b = buffer[i];
            if (b == RECORD_END.character()) {
                throw new IOException("line " + lineNumber + " has a NUL byte, which no table has; is this UTF-16 without a byte order mark?");
            }
            boolean wasInQuotes = scanner.isInQuotes();
            CsvSyntax.Kind kind = scanner.next((char) (b & 0xff));
            quoteLineNumber = wasInQuotes ? quoteLineNumber : lineNumber;
            lineNumber += b == '\n' ? 1 : 0;
            keep(b, kind);
        }
    }

    private void keep(byte b, CsvSyntax.Kind kind) throws IOException {
        if (isEmptyRecord && kind.isContent((char) (b & 0xff))) {
            isEmptyRecord = false;
            undecided.writeTo(kept);
        }
        boolean isEnd = kind == CsvSyntax.Kind.RECORD_END;
        (isEmptyRecord ? undecided : kept).write(isEnd ? RECORD_END.character() : b);
        if (isEnd) {
            isEmptyRecord = true;
            undecided.reset();
        }
    }

    private CsvSyntax.Scanner scanner(String beginning) throws IOException {
        CsvSyntax found = syntax.or(() -> CsvSyntax.guess(beginning)).orElseThrow(() -> new IOException(
                "it is not clear which character separates the columns; say for example --colsep ';'"));
        syntax = Optional.of(found);
        return found.new Scanner();
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
