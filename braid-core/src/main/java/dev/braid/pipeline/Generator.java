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
         * returns. Later elements are lost, so a generator that registers a callback must wait for its last call.
         *
         * @throws InterruptedException if the pipeline needs no more elements. Only the generator and its tasks get this exception. On any
         *     other thread the element is dropped instead, so stop such threads in the generator's {@code finally} block
         */
        void emit(T element) throws InterruptedException;
    }
}
