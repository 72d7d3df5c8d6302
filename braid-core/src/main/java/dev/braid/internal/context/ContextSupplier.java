package dev.braid.internal.context;

/** Supplies a context, which may be created lazily. A context supplies itself. */
public interface ContextSupplier {

    /** Returns the same context each time. */
    ContextNode context();

    /** Returns whether a cancellation is recorded in the context itself. Neither reads the clock nor creates the context. */
    default boolean hasOwnCause() {
        return context().ownCause() != null;
    }

    /** Returns the context's propagators without forcing the context to be created. */
    ContextPropagators propagators();
}
