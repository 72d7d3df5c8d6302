package dev.braid.examples.rows;

import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Processes a stream that only the calling thread may read, such as a JPA result stream in a thread-bound transaction. */
public final class Rows {

    private static final int CHUNK_SIZE = 1_000;

    private Rows() {}

    /**
     * Passes the rows to {@code consumer} in parallel. The calling thread reads 1,000 rows at a time, and waits for them to be processed
     * before it reads more.
     */
    public static <T, X extends Exception> void forEach(FanOut policy, Stream<T> rows, TaskConsumer<T, X> consumer)
            throws X, InterruptedException {
        Iterator<List<T>> chunks = rows.gather(Gatherers.windowFixed(CHUNK_SIZE)).iterator();
        while (chunks.hasNext()) {
            policy.forEach(chunks.next(), consumer);
        }
    }
}
