package dev.braid.view.internal.file;

import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.log.TraceLog;
import dev.braid.view.internal.model.RunView;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** The file formats in which runs can be recorded. */
public enum FileFormat {
    /** An HTML report. */
    REPORT {
        @Override
        public RunView begin(OutputFile file, Consumer<IOException> onFailure) throws IOException {
            return RunLog.begin(new ReportWriter(file, onFailure), REPORT_INTERVAL);
        }
    },

    /** A JSON array of trace events. */
    TRACE {
        @Override
        public RunView begin(OutputFile file, Consumer<IOException> onFailure) throws IOException {
            return new TraceLog(new TraceWriter(file, onFailure), System.nanoTime());
        }
    };

    /** How long task updates are batched. Writing one line per task would bloat the file. */
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

    /**
     * Writes the file header and returns a view that records runs to the file. Timestamps are relative to this call.
     *
     * @param file the output file, which only the returned view may use
     * @param onFailure called once if a later write fails
     * @throws IOException if the header cannot be written
     */
    public abstract RunView begin(OutputFile file, Consumer<IOException> onFailure) throws IOException;
}
