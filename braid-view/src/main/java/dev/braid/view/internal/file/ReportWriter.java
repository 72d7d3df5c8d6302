package dev.braid.view.internal.file;

import dev.braid.view.internal.log.JsonLine;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.page.Page;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Writes a report: the page, then the log of its runs as it grows, in elements that the page reads. A browser opens the file at any time: at its
 * end, it closes the last element itself.
 */
public final class ReportWriter implements LineSink {

    static final String BEGIN = "<script type=\"application/x-ndjson\" class=\"braid-run\">\n";
    private static final String END = "</script>\n";

    private final GuardedFile file;
    private StringBuilder pending = new StringBuilder();

    /** Whether the last element has no end yet. */
    private boolean isOpen;

    /**
     * Writes the page.
     *
     * @param file used by this object alone
     * @param onFailure called once, when the file cannot be written further; the rest of the log is lost
     * @throws IOException if the page cannot be written
     */
    public ReportWriter(OutputFile file, Consumer<IOException> onFailure) throws IOException {
        file.write(Page.html().getBytes(StandardCharsets.UTF_8));
        this.file = new GuardedFile(file, onFailure);
    }

    /** Begins one of two logs that the page compares: first the old one, then the new one. */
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
