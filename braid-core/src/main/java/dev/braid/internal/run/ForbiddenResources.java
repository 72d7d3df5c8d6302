package dev.braid.internal.run;

import dev.braid.internal.context.CancelAction;
import dev.braid.internal.observe.ObserverCaller;
import dev.braid.internal.plan.DiscardHandler;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the resources that the calling code must not use. A run's input, and a pipeline's sequential stages and sink, read like a loop in
 * the caller, but run on other threads. They would therefore use a resource of the caller's thread outside its transaction.
 */
public final class ForbiddenResources {

    /**
     * The classes that call user code on whichever thread is at hand. Such code is no part of the loop. The stack is inspected only for a
     * caller that has resources, whereas marking the thread would slow down every callback.
     */
    private static final Set<String> CALLBACKS =
            Set.of(CancelAction.class.getName(), DiscardHandler.class.getName(), ObserverCaller.class.getName());

    private ForbiddenResources() {}

    /** Returns the resources of the callers whose loop the calling code belongs to, or null if there are none. */
    public static @Nullable ThreadResources ofCallingCode() {
        TaskWorker worker = CurrentTask.worker();
        if (worker == null || worker.isInUserTask()) {
            return null;
        }
        ThreadResources resources = ((RunContext) worker.run().context()).callerResources();
        return resources == null || isInCallback() ? null : resources;
    }

    private static boolean isInCallback() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> CALLBACKS.contains(frame.getClassName())));
    }
}
