package dev.braid.cli.view;

import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.output.Spool;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.function.Consumer;

/** A list of jobs that spills to a temporary file, because their output may not fit in memory. Not thread-safe. */
final class DeferredJobs {

    private final Spool spool;
    private long count;

    DeferredJobs(ScratchSpace scratch) {
        this.spool = new Spool(scratch);
    }

    void add(StoredJob job) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(job);
        }
        try {
            spool.accept(bytes.toByteArray(), bytes.size());
        } catch (IOException e) {
            throw new IOException("job " + job.number() + ": " + e.getMessage() + "; set TMPDIR to another directory", e);
        }
        count++;
    }

    /** Passes the jobs to {@code action} in the order in which they were added, and deletes them. Must be called only once. */
    void drain(Consumer<StoredJob> action) throws IOException {
        spool.finish();
        try (spool; var in = new BufferedInputStream(spool.open())) {
            for (; count > 0; count--) {
                action.accept((StoredJob) new ObjectInputStream(in).readObject());
            }
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
