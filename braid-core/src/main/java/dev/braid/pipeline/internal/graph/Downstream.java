package dev.braid.pipeline.internal.graph;

/**
 * Receives the elements that a stage pushes, and tells the stage when to stop.
 *
 * <p>Pushing is an optimization for sinks that consume every element. With pulling, each {@code next()} call descends through all stages
 * and returns, so the JIT compiler sees no loop. By default a stage pushes by looping over {@code next()}, so a stage need not implement
 * both pushing and pulling. Matching the speed of Kotlin's inlined chains would require generating classes for each chain.
 */
@FunctionalInterface
public interface Downstream {

    /** Accepts an element, which may be a failed element, and returns whether more elements are wanted. */
    boolean push(Object element) throws Exception;
}
