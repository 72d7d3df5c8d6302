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
        RunView begin(OutputFile file, Consumer<IOException> onFailure, long epochMillis, long epochNanos) throws IOException {
            return new RunLog(new ReportWriter(file, onFailure), REPORT_INTERVAL, epochMillis, epochNanos, System::nanoTime);
        }
    },

    /** A JSON array of trace events. */
    TRACE {
        @Override
        RunView begin(OutputFile file, Consumer<IOException> onFailure, long epochMillis, long epochNanos) throws IOException {
            return new TraceLog(new TraceWriter(file, onFailure), epochNanos);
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
    public RunView begin(OutputFile file, Consumer<IOException> onFailure) throws IOException {
        return begin(file, onFailure, System.currentTimeMillis(), System.nanoTime());
    }

    /** Starts a file whose timestamps are relative to the given readings of the system's clocks. */
    abstract RunView begin(OutputFile file, Consumer<IOException> onFailure, long epochMillis, long epochNanos) throws IOException;
}
