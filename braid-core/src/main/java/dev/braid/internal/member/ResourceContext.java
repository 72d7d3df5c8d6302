package dev.braid.internal.member;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;

/**
 * The context that encloses a run's tasks on a member when resources or shared permits are held. The holder is either the tasks themselves
 * or an outer task that is waiting for them to finish.
 */
public final class ResourceContext extends HoldingContext {

    private final String holder;

    ResourceContext(ContextNode parent, String holder) {
        super(parent);
        this.holder = holder;
    }

    /**
     * Describes the enclosing run that holds resources while waiting for the code in {@code context}. The description names both the run
     * and the resources, and is empty if there is no such run.
     */
    public static String enclosingHolder(ContextNode context) {
        for (HoldingContext around = context.holder(); around != null; around = around.enclosingHolder()) {
            if (around instanceof ResourceContext resources) {
                return resources.holder;
            }
        }
        return "";
    }

    /** Does nothing, because the session is responsible for releasing a task's resources. */
    @Override
    public void release() {}
}
