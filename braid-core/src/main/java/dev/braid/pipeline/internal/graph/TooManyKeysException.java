package dev.braid.pipeline.internal.graph;

import java.io.Serial;

/**
 * Thrown if {@code groupBy} has no room for a key. Never counts as the failure of an element, because skipping it would skip every element
 * of every further key. The message omits the key, which may be personal data.
 */
public final class TooManyKeysException extends IllegalStateException {

    @Serial
    private static final long serialVersionUID = 1;

    public TooManyKeysException(int maxOpen) {
        super("Pipeline.groupBy: the input has at least " + (maxOpen + 1L) + " distinct keys, but maxOpen allows " + maxOpen
                + "; raise maxOpen, or use groupByEvicting if a key may get several groups, one after another");
    }
}
