package dev.braid.cli.output;

import dev.braid.cli.os.FdFile;
import dev.braid.cli.os.FdInput;
import dev.braid.cli.process.Sink;
import dev.braid.cli.text.Bytes;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a process's output until it is printed. The output spills from memory to a file if it grows too large or the shared memory budget
 * runs out. Not thread-safe.
 */
public final class Spool implements Sink, AutoCloseable {

    private static final int MAX_MEMORY_BYTES = 65_536;
    private static final int INITIAL_CAPACITY = 256;

    /** Even the shortest file occupies a page. */
    private static final int FILE_OVERHEAD_BYTES = 4096;

    private final ScratchSpace scratch;
    private byte[] memory = {};
    private long size;

    /** The file that holds the entire output, or null while the output is in memory. */
    private @Nullable Bytes file;

    /** The stream that writes to the file. It stays open until the output is complete. */
    private @Nullable FdFile writer;

    public Spool(ScratchSpace scratch) {
        this.scratch = scratch;
    }

    /** @throws IOException if the output cannot be stored, in which case earlier output is kept; the message includes the path */
    @Override
    public void accept(byte[] bytes, int length) throws IOException {
        if (file == null && makeRoom(length)) {
            System.arraycopy(bytes, 0, memory, (int) size, length);
        } else {
            write(bytes, length);
        }
        size += length;
    }

    private boolean makeRoom(int length) {
        if (size + length <= memory.length) {
            return true;
        }
        if (size + length > MAX_MEMORY_BYTES) {
            return false;
        }
        int capacity = Math.max(INITIAL_CAPACITY, Math.max(2 * memory.length, (int) size + length));
        return resize(Math.min(capacity, MAX_MEMORY_BYTES));
    }

    private boolean resize(int capacity) {
        if (!scratch.reserveMemory(capacity - memory.length)) {
            return false;
        }
        memory = Arrays.copyOf(memory, capacity);
        return true;
    }

    private void write(byte[] bytes, int length) throws IOException {
        Bytes name = file;
        try {
            scratch.requireFileSpace(writer == null ? size + length + FILE_OVERHEAD_BYTES : length);
            if (writer == null) {
                name = scratch.newFile();
                writer = FdFile.create(name);
                writer.write(memory, 0, (int) size);
                file = name;
                resize(0);
            }
            writer.write(bytes, 0, length);
        } catch (IOException e) {
            throw new IOException("its output could not be stored: " + (name == null ? "" : name + ": ") + e.getMessage(), e);
        }
    }

    /** Marks the output as complete. */
    public void finish() {
        if (writer != null) {
            writer.close();
            writer = null;
        }
        if (file == null) {
            resize((int) size);
        }
    }

    public long size() {
        return size;
    }

    /** Opens the output for reading from its beginning. May be called repeatedly. */
    public InputStream open() throws IOException {
        return file == null ? new ByteArrayInputStream(memory, 0, (int) size) : FdInput.open(file);
    }

    /** Writes the whole output to {@code out}. */
    public void writeTo(OutputStream out) throws IOException {
        if (file == null) {
            out.write(memory, 0, (int) size);
            return;
        }
        try (InputStream in = open()) {
            in.transferTo(out);
        }
    }

    /** Writes the whole output to {@code out}, with {@code tag} before each line, and terminates the last line. */
    public void writeLinesTo(OutputStream out, byte[] tag) throws IOException {
        OutputStream buffered = new BufferedOutputStream(out, 8192);
        TaggedOutput tagged = new TaggedOutput(buffered, tag);
        writeTo(tagged);
        tagged.endLine();
        buffered.flush();
    }

    /** Passes the whole output to another sink. */
    public void replay(Sink sink) throws IOException {
        byte[] buffer = new byte[8192];
        try (InputStream in = open()) {
            for (int count; (count = in.read(buffer)) >= 0; ) {
                sink.accept(buffer, count);
            }
        }
    }

    /** Releases the memory and deletes the file. */
    @Override
    public void close() {
        resize(0);
        size = 0;
        if (writer != null) {
            writer.close();
        }
        if (file != null) {
            scratch.delete(file);
        }
    }
}
