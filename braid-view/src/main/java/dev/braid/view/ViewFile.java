package dev.braid.view;

import dev.braid.Observer;
import dev.braid.view.internal.file.FileFormat;
import dev.braid.view.internal.file.PrivateFile;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.model.RunView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Creates observers that write runs to a file. */
final class ViewFile {

    /** Short, because the caller of a run waits at its end until the rest is written. */
    private static final Duration INTERVAL = Duration.ofMillis(25);

    private static final System.Logger LOG = System.getLogger("dev.braid.view");

    private ViewFile() {}

    /** @param method the method that was called, for the message of an exception */
    static Observer observe(String method, Path file, FileFormat format) {
        Objects.requireNonNull(file, "file");
        try {
            RunView view = format.begin(PrivateFile.replace(file), failure -> LOG.log(Level.WARNING, file + " is incomplete", failure));
            view.flush();
            return new Recorder(INTERVAL, List.of(view));
        } catch (IOException e) {
            throw new UncheckedIOException(method + "(" + file + "): " + e.getMessage(), e);
        }
    }
}
