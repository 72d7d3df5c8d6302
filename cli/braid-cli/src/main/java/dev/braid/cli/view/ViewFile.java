package dev.braid.cli.view;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.text.Bytes;
import dev.braid.view.internal.file.OutputFile;
import java.io.IOException;

/** An output file for a report or a trace. Job processes do not inherit its file descriptor. */
public final class ViewFile implements OutputFile {

    private final FdFile file;

    /** Creates a file that only this user may read, or empties an existing one. */
    public ViewFile(Bytes name) throws IOException {
        this.file = FdFile.replacePrivate(name);
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        file.write(bytes);
    }

    @Override
    public void removeLast(int count) throws IOException {
        file.stepBack(count);
    }
}
