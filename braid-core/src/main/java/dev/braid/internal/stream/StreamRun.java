package dev.braid.internal.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.FailureNote;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.ReaderActivity;
import dev.braid.internal.run.TaskInput;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A run whose results are read by outside code, for example through a stream.
 *
 * <p>The run holds no reference to its reader, so that an abandoned reader can be detected.
 */
public final class StreamRun {

    private final String name;
    private final ReaderKind form;
    private final String title;
    private final ResultSource results;
    private final Supplier<LocalRun<?>> factory;
    private final TaskInput<?> tasks;
    private final @Nullable ClassLoader loader = ContextClassLoader.current();
    private final ReaderActivity reader = new ReaderActivity();

    /** Null until the first read. Written under the lock. */
    private volatile @Nullable LocalRun<?> run;

    /** Whether the reader was closed before its first read. */
    @GuardedBy("this")
    private boolean closedUnstarted;

    /**
     * Creates a run that has not started.
     *
     * @param form the kind of reader
     * @param factory creates the run when the first result is requested; the run must leave it to this class to report its end
     * @param tasks the run's input, which is closed when the run finishes
     */
    StreamRun(String name, ReaderKind form, ResultSource results, Supplier<LocalRun<?>> factory, TaskInput<?> tasks) {
        this.name = name;
        this.form = form;
        this.title = "the " + form.name() + " of " + name;
        this.results = results;
        this.factory = factory;
        this.tasks = tasks;
    }

    /**
     * Returns the next result, like {@link ResultSource#take}. Throws the exception that terminated the run, if any. A checked exception is
     * wrapped in an unchecked one.
     */
    public @Nullable Object take() {
        LocalRun<?> started = run == null ? start() : run;
        if (started == null || started.isConcluded()) {
            return ResultSource.END;
        }
        try {
            Object next = results.take();
            if (next != ResultSource.END) {
                return next;
            }
        } catch (InterruptedException e) {
            started.onCallerInterrupted(e);
        }
        finish(started);
        return ResultSource.END;
    }

    /** Returns the record in which the reader marks its reads, so that a graceful shutdown can tell whether the reader has left. */
    public ReaderActivity reader() {
        return reader;
    }

    /** Cancels the tasks and joins them. Idempotent. */
    public void close() {
        LocalRun<?> started;
        synchronized (this) {
            started = run;
            if (started == null && !closedUnstarted) {
                closedUnstarted = true;
                tasks.closing().run();
            }
        }
        if (started != null) {
            abort(started, " was closed");
        }
    }

    /** Cancels the tasks of an abandoned reader and logs the leak. Does not block. */
    public void abandon() {
        LocalRun<?> lost = run;
        if (lost != null && !lost.isConcluded()) {
            // The cleaner thread must not wait for tasks, observers, closing actions or the logging backend.
            SystemHost.INSTANCE.execute(() -> ContextClassLoader.run(loader, () -> abort(lost, " was leaked")));
            SystemHost.INSTANCE.execute(() -> LeakedReaderLog.INSTANCE.add(form, name));
        }
    }

    private synchronized @Nullable LocalRun<?> start() {
        if (run == null && !closedUnstarted) {
            ContextClassLoader.run(loader, () -> { // tasks use the class loader of the thread that created the stream, not the reader's
                LocalRun<?> created = factory.get();
                created.live().setReader(reader);
                created.start();
                run = created; // results can be read from here on
            });
        }
        return run;
    }

    private void finish(LocalRun<?> started) {
        try {
            if (!started.finish()) {
                return; // another thread has closed the reader
            }
            throwFailure(started);
        } catch (Throwable thrown) {
            FailureNote.handOver(thrown, started.context());
            tasks.closeAfter(started, thrown);
            throw thrown;
        }
        tasks.closeAfter(started);
    }

    private void throwFailure(LocalRun<?> finished) {
        try {
            finished.result();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exceptions.fanOutException("interrupted while reading the results of " + name, e);
        } catch (Exception e) {
            throw Exceptions.unchecked(e);
        }
    }

    private void abort(LocalRun<?> started, String why) {
        try {
            if (!started.abort(Exceptions.cancelled(title, why))) {
                return; // the reader, or an earlier close, has concluded the run
            }
            if (started.termination().mustReportWithheld()) {
                throwFailure(started); // the reader has not seen the exception, which carries the elements that were not started
            }
            started.termination().logErrors();
            started.termination().forwardToCancelledCaller();
        } catch (Throwable thrown) {
            FailureNote.handOver(thrown, started.context());
            tasks.closeAfter(started, thrown);
            throw thrown;
        }
        tasks.closeAfter(started);
    }
}
