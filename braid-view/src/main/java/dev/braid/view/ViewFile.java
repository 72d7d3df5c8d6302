package dev.braid.view;

import dev.braid.Observer;
import dev.braid.view.internal.file.ClosingView;
import dev.braid.view.internal.file.FileFormat;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.model.RunView;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Creates observers that write runs to a file. */
final class ViewFile {

    /** The update interval is short because, when a run finishes, its caller has to wait until the remaining events are written. */
    private static final Duration INTERVAL = Duration.ofMillis(25);

    private static final System.Logger LOG = System.getLogger("dev.braid.view");

    /** Creates a view that reports later write failures to {@code onFailure}. */
    interface ViewFactory {

        RunView create(Consumer<IOException> onFailure) throws IOException;
    }

    private ViewFile() {}

    /** @param method the name of the public method that was called, for use in exception messages */
    static Observer observe(String method, Path file, FileFormat format) {
        Objects.requireNonNull(file, "file");
        try {
            return recordTo(file.toString(), onFailure -> new ClosingView(file, format, onFailure));
        } catch (IOException e) {
            throw new UncheckedIOException(method + "(" + file + "): " + e.getMessage(), e);
        }
    }

    static Observer recordTo(String name, ViewFactory factory) throws IOException {
        // Log write failures later: they occur under the recorder's lock, where a slow logger would block every call that shares the file.
        Queue<IOException> unlogged = new ConcurrentLinkedQueue<>();
        Runnable logFailure = () -> {
            IOException failure = unlogged.isEmpty() || isOutOfDescriptors() ? null : unlogged.poll();
            if (failure != null) {
                LOG.log(Level.WARNING, name + " is incomplete", failure);
            }
        };
        RunView view = factory.create(unlogged::add);
        logFailure.run();
        return Recorder.withFollowUp(INTERVAL, List.of(view), logFailure);
    }

    /**
     * Returns whether the process cannot open any file, in which case a warning has to wait. The first log record makes the JDK read its
     * time zone data, and if that fails, the application's own logging stays broken.
     */
    private static boolean isOutOfDescriptors() {
        var home = new File(System.getProperty("java.home", ""));
        return home.canRead() && home.list() == null;
    }
}
