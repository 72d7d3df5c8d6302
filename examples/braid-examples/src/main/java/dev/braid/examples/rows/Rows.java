package dev.braid.examples.rows;

import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Processes a stream that only the calling thread may read, such as that of a JPA query, whose transaction belongs to the thread. */
public final class Rows {

    private static final int CHUNK_SIZE = 1_000;

    private Rows() {}

    /**
     * Passes each row to {@code consumer}, in parallel. The calling thread reads a thousand rows, waits until they are processed, and reads
     * on.
     */
    public static <T, X extends Exception> void forEach(FanOut policy, Stream<T> rows, TaskConsumer<T, X> consumer)
            throws X, InterruptedException {
        Iterator<List<T>> chunks = rows.gather(Gatherers.windowFixed(CHUNK_SIZE)).iterator();
        while (chunks.hasNext()) {
            policy.forEach(chunks.next(), consumer);
        }
    }
}
