package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * What happens to an element that fails in an opened stage.
 *
 * @param isHandled whether a stage downstream handles the failed element; if not, the failure terminates the stream
 * @param observed the stage, if the pipeline's observers count the failure; otherwise null
 */
public record FailureHandling(boolean isHandled, @Nullable StagePosition observed) {

    public static final FailureHandling NONE = new FailureHandling(false, null);
    static final FailureHandling UNOBSERVED = new FailureHandling(true, null);
}
