package dev.braid.view.internal.file;

import dev.braid.view.internal.log.LineSink;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Reads the log out of a report, which may have been cut off. */
public final class ReportReader {

    private static final String HEAD = "{\"braid\":";

    private final BufferedReader lines;
    private final String head;

    /**
     * Reads up to the beginning of the log.
     *
     * @throws IOException if the text cannot be read, or is no report of one run; the message says what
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

    /** Reads the rest, and passes the log on. */
    public void writeTo(LineSink sink) throws IOException {
        for (String line = head; line != null; line = lines.readLine()) {
            if (isData(line)) {
                sink.add(0, line);
                sink.flush();
            }
        }
        sink.end(0);
    }

    /** Braid writes no angle bracket into a log. One that somebody else has written could end the element that holds the log. */
    private static boolean isData(String line) {
        return line.startsWith("{") && line.indexOf('<') < 0;
    }
}
