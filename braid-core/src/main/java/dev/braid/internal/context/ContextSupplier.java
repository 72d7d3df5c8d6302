package dev.braid.internal.context;

/** A context, or something that has one and creates it only when some code asks for it. */
public interface ContextSupplier {

    /** Returns the same context each time. */
    ContextNode context();

    /** Returns the context's propagators without creating it. */
    ContextPropagators propagators();
}
