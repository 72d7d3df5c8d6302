package dev.braid.internal.stream;

import java.lang.ref.Cleaner;
import java.util.Spliterator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Reads the results of a run as a stream. */
public final class ResultSpliterator<R extends @Nullable Object> implements Spliterator<R> {

    /**
     * The cleaner's thread belongs to the JDK: that thread inherits nothing from the thread that opens the first stream, and exits when
     * Braid's classes are unloaded.
     */
    private static final Cleaner CLEANER = Cleaner.create();

    private final StreamRun run;
    private final int characteristics;
    private final Cleaner.Cleanable leak;

    private ResultSpliterator(StreamRun run, int characteristics) {
        this.run = run;
        this.characteristics = characteristics;
        this.leak = guard(this, run);
    }

    /**
     * Arranges for {@code run} to be abandoned when {@code reader} becomes unreachable. Once the run has finished, the caller should call
     * {@code clean()} on the returned object to remove the registration.
     */
    public static Cleaner.Cleanable guard(Object reader, StreamRun run) {
        return CLEANER.register(reader, run::abandon);
    }

    /** Returns the results as a stream whose spliterator has these {@code characteristics}. */
    public static <R extends @Nullable Object> Stream<R> of(StreamRun run, int characteristics) {
        var reader = new ResultSpliterator<R>(run, characteristics);
        return StreamSupport.stream(reader, false).onClose(reader::close);
    }

    /**
     * Closes the run. As the stream's close handler, this instance method also keeps the reader reachable between the last read and the
     * call to {@code close()}.
     */
    private void close() {
        run.close();
        leak.clean();
    }

    @Override
    public boolean tryAdvance(Consumer<? super R> action) {
        boolean ended = true;
        run.reader().onReadStarted();
        try {
            Object next = run.take();
            ended = next == ResultSource.END;
            if (!ended) {
                @SuppressWarnings("unchecked")
                R result = (R) next;
                action.accept(result);
            }
            return !ended;
        } finally {
            run.reader().onReadFinished();
            if (ended) {
                leak.clean();
            }
        }
    }

    @Override
    public @Nullable Spliterator<R> trySplit() {
        return null; // results come one by one from the run's threads, so more readers gain nothing
    }

    @Override
    public long estimateSize() {
        return Long.MAX_VALUE;
    }

    @Override
    public int characteristics() {
        return characteristics;
    }
}
