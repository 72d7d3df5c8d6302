package dev.braid.internal.member;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;

/** The context around the tasks of a run at a member, if they hold resources or a shared limit, or a task that waits for them does. */
public final class ResourceContext extends HoldingContext {

    private final String holder;

    ResourceContext(ContextNode parent, String holder) {
        super(parent);
        this.holder = holder;
    }

    /** Returns which run holds what while it waits for the code in {@code context}; empty if none does. */
    public static String enclosingHolder(ContextNode context) {
        for (HoldingContext around = context.holder(); around != null; around = around.enclosingHolder()) {
            if (around instanceof ResourceContext resources) {
                return resources.holder;
            }
        }
        return "";
    }

    /** Does nothing: the session releases the resources of a task. */
    @Override
    public void release() {}
}
