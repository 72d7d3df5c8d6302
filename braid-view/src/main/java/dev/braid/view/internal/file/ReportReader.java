package dev.braid.view.internal.file;

import dev.braid.view.internal.log.LineSink;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Extracts the run log from an HTML report, even if the report is truncated. */
public final class ReportReader {

    private static final String HEAD = "{\"braid\":";

    private final BufferedReader lines;
    private final String head;

    /**
     * Creates a reader and skips to the start of the log.
     *
     * @throws IOException if the input cannot be read or is not a report of a single run; the message explains why
     */
    public ReportReader(InputStream text) throws IOException {
        this.lines = new BufferedReader(new InputStreamReader(text, StandardCharsets.UTF_8));
        String line = lines.readLine();
        while (line != null && !line.endsWith(ReportWriter.BEGIN.strip())) {
            line = lines.readLine();
        }
        String first = line == null ? null : lines.readLine();
        if (first == null || !first.startsWith(HEAD) || !isData(first)) {
            throw new IOException("this HTML file is not a report of a single run");
        }
        this.head = first;
    }

    /** Copies the log to {@code sink}. */
    public void writeTo(LineSink sink) throws IOException {
        for (String line = head; line != null; line = lines.readLine()) {
            if (isData(line)) {
                sink.add(0, line);
                sink.flush();
            }
        }
        sink.end(0);
    }

    /**
     * Returns whether the line is log data that is safe to embed. Braid always escapes {@code <}, so a line that contains it has been
     * altered and could close the enclosing script element.
     */
    private static boolean isData(String line) {
        return line.startsWith("{") && line.indexOf('<') < 0;
    }
}
