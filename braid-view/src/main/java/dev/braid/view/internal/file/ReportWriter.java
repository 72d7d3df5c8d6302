package dev.braid.view.internal.file;

import dev.braid.view.internal.log.JsonLine;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.page.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Writes an HTML report: first the page, and then the growing run log in script elements. The file can be viewed at any time, because
 * browsers close an unterminated element at the end of the file.
 */
public final class ReportWriter implements LineSink {

    static final String BEGIN = "<script type=\"application/x-ndjson\" class=\"braid-run\">\n";
    private static final String END = "</script>\n";

    private final GuardedFile file;
    private StringBuilder pending = new StringBuilder();

    /** Whether the last script element still needs its closing tag. */
    private boolean isOpen;

    /**
     * Creates a writer and writes the HTML page.
     *
     * @param file the output file, which only this writer may use
     * @param onFailure called once if a later write fails, in which case the rest of the log is lost
     * @throws IOException if the page cannot be written
     */
    public ReportWriter(OutputFile file, Consumer<IOException> onFailure) throws IOException {
        file.write(Page.html().getBytes(StandardCharsets.UTF_8));
        this.file = new GuardedFile(file, onFailure);
    }

    /** Starts one of the two logs in a comparison. The old log must be written before the new log. */
    public void beginCompared(String fileName) {
        add(0, JsonLine.of(json -> json.writeStringField("file", fileName)));
    }

    @Override
    public void add(long run, String line) {
        if (!isOpen) {
            pending.append(BEGIN);
            isOpen = true;
        }
        pending.append(line).append('\n');
    }

    @Override
    public void flush() {
        if (!pending.isEmpty()) {
            file.write(0, pending.toString());
            pending = new StringBuilder();
        }
    }

    @Override
    public void end(long run) {
        pending.append(END);
        isOpen = false;
        flush();
    }
}
