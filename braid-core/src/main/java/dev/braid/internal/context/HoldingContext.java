package dev.braid.internal.context;

/** The context of code that holds a resource for which other code waits. Nested code can look it up to avoid a deadlock. */
public abstract class HoldingContext extends ContextNode {

    public HoldingContext(ContextNode parent) {
        super(parent);
    }

    /** Releases the resource. Called once, when the code has finished; does not block. */
    public abstract void release();

    @Override
    public final HoldingContext holder() {
        return this;
    }
}
