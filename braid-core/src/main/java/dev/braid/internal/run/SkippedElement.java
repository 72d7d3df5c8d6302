package dev.braid.internal.run;

import dev.braid.TaskFunction;
import org.jspecify.annotations.Nullable;

/** An element that has failed upstream of a parallel stage. It passes through the stage in order, but does not count as a task. */
public interface SkippedElement {

    /** Returns a function that applies {@code function} to tasks. Skipped elements pass through unchanged and bypass the policy. */
    static WorkerFunction bypassing(TaskFunction<? super Object, ? extends Object, ?> function) {
        return new WorkerFunction() {
            @Override
            public @Nullable Object apply(TaskWorker worker, Object element) throws Exception {
                if (element instanceof SkippedElement) {
                    worker.counts().addSkipped();
                    return element;
                }
                return function instanceof WorkerFunction layer ? layer.apply(worker, element) : function.apply(element);
            }
        };
    }
}
