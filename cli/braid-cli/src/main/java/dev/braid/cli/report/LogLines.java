package dev.braid.cli.report;

import dev.braid.cli.os.FdInput;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;

/** Reads the lines of a job log or a checksum file along with their byte offsets, which no reader in the JDK reports. */
final class LogLines {

    /** Far above the longest command that a system can run, even in quoted form. */
    static final int MAX_LINE_BYTES = (1 << 24) - 1;

    private static final int CHUNK_BYTES = 65_536;

    @FunctionalInterface
    interface Visitor {

        /** Receives a line with one char per byte, and without its line ending. */
        void visit(String line, long offset) throws IOException;
    }

    private LogLines() {}

    static void read(Bytes file, Visitor visitor) throws IOException {
        try (InputStream in = FdInput.open(file)) {
            byte[] buffer = new byte[CHUNK_BYTES];
            var line = new StringBuilder();
            long offset = 0;
            for (int count; (count = in.read(buffer)) >= 0; ) {
                String chunk = Bytes.of(buffer, 0, count).latin1();
                int start = 0;
                for (int end; (end = chunk.indexOf('\n', start)) >= 0; start = end + 1) {
                    visitor.visit(text(line.append(chunk.substring(start, end))), offset);
                    offset += line.length() + 1;
                    line.setLength(0);
                }
                if (line.append(chunk.substring(start)).length() > MAX_LINE_BYTES - CHUNK_BYTES) {
                    throw new IOException("not a job log; it has a line of more than 15 MB");
                }
            }
            if (!line.isEmpty()) {
                visitor.visit(text(line), offset);
            }
        }
    }

    private static String text(StringBuilder line) {
        return !line.isEmpty() && line.charAt(line.length() - 1) == '\r' ? line.substring(0, line.length() - 1) : line.toString();
    }
}
