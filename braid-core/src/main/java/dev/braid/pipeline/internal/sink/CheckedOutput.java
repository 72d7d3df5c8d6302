package dev.braid.pipeline.internal.sink;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import java.io.Flushable;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;

/**
 * Throws the errors that a {@link PrintStream} or {@link PrintWriter} only records. Asking for them flushes the output, so this class asks
 * once per buffer's worth of data, or for each element if they arrive slowly.
 */
final class CheckedOutput implements Flushable {

    private static final int CHECK_SIZE = 8_192;
    private static final long CHECK_NANOS = 10_000_000;

    private final Flushable out;
    private final boolean hidesErrors;
    private final Host host = CurrentContext.host();
    private long uncheckedSize;
    private long checkedAt = host.nanoTime();

    CheckedOutput(Flushable out) {
        this.out = out;
        this.hidesErrors = out instanceof PrintStream || out instanceof PrintWriter;
    }

    /** Called after an element of {@code size} bytes or characters has been written. */
    void onWritten(int size) throws IOException {
        uncheckedSize += size;
        if (hidesErrors && (uncheckedSize >= CHECK_SIZE || host.nanoTime() - checkedAt >= CHECK_NANOS)) {
            flush();
            uncheckedSize = 0;
            checkedAt = host.nanoTime();
        }
    }

    @Override
    public void flush() throws IOException {
        out.flush();
        if ((out instanceof PrintStream stream && stream.checkError()) || (out instanceof PrintWriter writer && writer.checkError())) {
            throw new IOException("writeTo: the " + (out instanceof PrintStream ? "PrintStream" : "PrintWriter") + " has reported an error,"
                    + " such as a full disk or a closed pipe; write to the underlying stream to see the cause");
        }
    }
}
