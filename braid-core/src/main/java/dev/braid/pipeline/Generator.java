package dev.braid.pipeline;

/**
 * Produces the elements of a pipeline created by {@link Pipeline#generate}.
 *
 * @param <T> the type of the elements
 */
@FunctionalInterface
public interface Generator<T> {

    /**
     * Emits elements and returns after the last one. Runs on one of Braid's threads, which is interrupted when the pipeline needs no more
     * elements.
     */
    void generate(Emitter<T> emitter) throws Exception;

    /**
     * Receives the elements of a generator.
     *
     * @param <T> the type of the elements
     */
    @FunctionalInterface
    interface Emitter<T> {

        /**
         * Emits an element, blocking while the generator's output buffer is full. Any thread may call this method, until the generator
         * returns. Later elements are lost, so a generator that registers a callback must wait for the callback's last invocation.
         *
         * <p>Once the pipeline needs no more elements, this method drops any further elements. It then throws if called by the generator or
         * the generator's tasks. It does not throw on other threads, which may be shared, so stop your own threads in the generator's
         * {@code finally} block. To give that block time to run, each call on such a thread pauses for 2 ms, until the generator returns or
         * 100 ms have passed. <b>If unsubscribing takes longer, a producer can drain its queue and lose every message.</b> To lose only the
         * buffered messages, check for cancellation before taking each message:
         *
         * <pre>{@code
         * Context generator = Context.current(); // on the generator's thread
         * Future<?> producer = executor.submit(() -> {
         *     while (!generator.isCancelled()) {
         *         emitter.emit(queue.take());
         *     }
         *     return null;
         * });
         * try {
         *     producer.get();
         * } finally {
         *     producer.cancel(true);
         * }
         * }</pre>
         *
         * <p><b>A callback must check for cancellation too.</b> Otherwise, the pauses block the client's event loop, and all its other
         * users, for up to 100 ms each time a pipeline stops. Do not acknowledge the messages that the callback skips.
         *
         * <pre>{@code
         * Context generator = Context.current();
         * try (var subscription = client.subscribe(message -> {
         *     if (!generator.isCancelled()) {
         *         Context.runUnchecked(() -> emitter.emit(message));
         *     }
         * })) {
         *     subscription.awaitCompletion();
         * }
         * }</pre>
         *
         * @throws InterruptedException if the calling thread is interrupted while it waits or after the pipeline has stopped, or if the
         *     generator or one of its tasks emits after the pipeline has stopped
         */
        void emit(T element) throws InterruptedException;
    }
}
