package dev.braid.view.internal.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Reports the first failed write to a file and ignores later writes, so that an unwritable report does not fail the run. */
final class GuardedFile {

    private final OutputFile file;
    private final Consumer<IOException> onFailure;
    private boolean isBroken;

    GuardedFile(OutputFile file, Consumer<IOException> onFailure) {
        this.file = file;
        this.onFailure = onFailure;
    }

    /** Removes the last {@code removedBytes} bytes and appends {@code text}. */
    void write(int removedBytes, String text) {
        if (isBroken) {
            return;
        }
        try {
            if (removedBytes > 0) {
                file.removeLast(removedBytes);
            }
            file.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            isBroken = true;
            onFailure.accept(e);
        }
    }
}
