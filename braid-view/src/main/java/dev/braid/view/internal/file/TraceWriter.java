package dev.braid.view.internal.file;

import dev.braid.view.internal.log.LineSink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Writes lines as the elements of a JSON array. The file is valid JSON after each flush. */
public final class TraceWriter implements LineSink {

    private static final String BEGIN = "[\n";
    private static final String SEPARATOR = ",\n";
    private static final String END = "\n]\n";

    private final GuardedFile file;
    private StringBuilder pending = new StringBuilder();
    private boolean isEmpty = true;

    /**
     * Creates a writer and writes an empty array.
     *
     * @param file the output file, which only this writer may use
     * @param onFailure called once if a later write fails, in which case the remaining lines are lost
     * @throws IOException if the array cannot be written
     */
    public TraceWriter(OutputFile file, Consumer<IOException> onFailure) throws IOException {
        file.write((BEGIN + END).getBytes(StandardCharsets.US_ASCII));
        file.removeLast(END.length()); // fail early if the file is not seekable, such as a pipe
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
