package dev.braid.view.internal.file;

import dev.braid.view.internal.log.LineSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Writes lines as a JSON array, which is complete after each flush. */
public final class TraceWriter implements LineSink {

    private static final String BEGIN = "[\n";
    private static final String SEPARATOR = ",\n";
    private static final String END = "\n]\n";

    private final GuardedFile file;
    private StringBuilder pending = new StringBuilder();
    private boolean isEmpty = true;

    /**
     * Writes an empty array.
     *
     * @param file used by this object alone
     * @param onFailure called once, when the file cannot be written further; the rest of the lines is lost
     * @throws IOException if the array cannot be written
     */
    public TraceWriter(OutputFile file, Consumer<IOException> onFailure) throws IOException {
        file.write((BEGIN + END).getBytes(StandardCharsets.US_ASCII));
        file.removeLast(END.length()); // fails here rather than later, if that is impossible, as in a pipe
        file.write(END.getBytes(StandardCharsets.US_ASCII));
        this.file = new GuardedFile(file, onFailure);
    }

    @Override
    public void add(long run, String line) {
        pending.append(isEmpty ? "" : SEPARATOR).append(line);
        isEmpty = false;
    }

    @Override
    public void flush() {
        if (!pending.isEmpty()) {
            file.write(END.length(), pending + END);
            pending = new StringBuilder();
        }
    }
}
