package dev.braid.view.internal.file;

import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.model.TaskBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes runs to a file that is open only while a run is active. If the file is missing or has changed when it is needed again, a new one
 * is started. If it cannot be opened, the run is left out, and the next run tries again.
 */
public final class ClosingView implements RunView {

    private final FileFormat format;
    private final Consumer<IOException> onFailure;

    // New files keep this epoch. A view is told about a run after its start, so a later epoch would cause negative timestamps.
    private final long epochMillis = System.currentTimeMillis();
    private final long epochNanos = System.nanoTime();

    /** The active runs that are being written. */
    private final Set<RecordedRun> runs = new HashSet<>();

    private PrivateFile file;
    private RunView log;

    /** Whether the last attempt to open the file failed. Only the first of consecutive failures is reported. */
    private boolean isUnavailable;

    /**
     * Creates or overwrites the file, and writes its header.
     *
     * @param onFailure called if the file cannot be opened, written or closed later
     * @throws IOException if the header cannot be written
     */
    public ClosingView(Path name, FileFormat format, Consumer<IOException> onFailure) throws IOException {
        this.format = format;
        this.onFailure = onFailure;
        start(PrivateFile.replace(name));
        suspend();
    }

    @Override
    public void begin(RecordedRun run) {
        if (!runs.isEmpty() || tryOpen()) {
            runs.add(run);
            log.begin(run);
        }
    }

    @Override
    public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {
        if (runs.contains(run)) {
            log.update(run, begun, ended);
        }
    }

    @Override
    public void dropped(RecordedRun run, TaskBlock tasks) {
        if (runs.contains(run)) {
            log.dropped(run, tasks);
        }
    }

    @Override
    public void end(RecordedRun run) {
        if (runs.remove(run)) {
            log.end(run);
            if (runs.isEmpty()) {
                suspend();
            }
        }
    }

    @Override
    public void flush() {
        if (!runs.isEmpty()) {
            log.flush();
        }
    }

    private boolean tryOpen() {
        try {
            if (!file.resume()) {
                start(file.recreate());
            }
            isUnavailable = false;
        } catch (IOException e) {
            if (!isUnavailable) {
                onFailure.accept(e);
            }
            isUnavailable = true;
        }
        return !isUnavailable;
    }

    private void start(PrivateFile empty) throws IOException {
        try {
            log = format.begin(empty, onFailure, epochMillis, epochNanos);
        } catch (IOException e) {
            empty.close();
            throw e;
        }
        file = empty;
        log.flush();
    }

    private void suspend() {
        try {
            file.suspend();
        } catch (IOException e) {
            onFailure.accept(e);
        }
    }
}
