package dev.braid.cli.view;

import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Spool;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A list of jobs that spills to a temporary file, because their output may not fit in memory. Not thread-safe. */
final class DeferredJobs {

    /** An object stream retains its objects until it is reset, but must then describe their class again. */
    private static final int JOBS_PER_RESET = 8;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Spool spool;
    private @Nullable ObjectOutputStream out;
    private long count;

    DeferredJobs(ScratchSpace scratch) {
        this.spool = new Spool(scratch);
    }

    void add(StoredJob job) throws IOException {
        if (out == null) {
            out = new ObjectOutputStream(bytes); // created late, because loading its classes delays every report
        }
        out.writeObject(job);
        if (++count % JOBS_PER_RESET == 0) {
            out.reset();
        }
        out.flush();
        try {
            spool.accept(bytes.toByteArray(), bytes.size());
        } catch (IOException e) {
            throw new IOException("job " + job.number() + ": " + e.getMessage() + "; set TMPDIR to another directory", e);
        }
        bytes.reset();
    }

    /** Passes the jobs to {@code action} in the order in which they were added, and deletes them. Must be called only once. */
    void drain(Consumer<StoredJob> action) throws IOException {
        if (count == 0) {
            return;
        }
        spool.finish();
        try (spool; var in = new ObjectInputStream(new BufferedInputStream(spool.open()))) {
            for (; count > 0; count--) {
                action.accept((StoredJob) in.readObject());
            }
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
