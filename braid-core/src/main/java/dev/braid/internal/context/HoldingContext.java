package dev.braid.internal.context;

/** The context of code that holds a resource needed by other code. Nested code can look up this context to avoid a deadlock. */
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
