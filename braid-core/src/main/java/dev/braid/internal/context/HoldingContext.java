package dev.braid.internal.context;

/** The context of code that holds a resource for which other code waits. Code that is called there can find it, and so avoid a deadlock. */
public abstract class HoldingContext extends ContextNode {

    public HoldingContext(ContextNode parent) {
        super(parent, parent.deadlineNanos(), parent.isShielding());
    }

    /** Gives the resource back. Called once, when the code has ended; does not block. */
    public abstract void release();

    @Override
    public final HoldingContext holder() {
        return this;
    }
}
