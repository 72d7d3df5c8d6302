package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/** The source of a nested run whose tasks are the concurrent attempts of one hedged task. */
public interface AttemptSource {

    /** Returns the worker of the hedged task; null in tests of the source. */
    @Nullable TaskWorker hedgedTask();
}
