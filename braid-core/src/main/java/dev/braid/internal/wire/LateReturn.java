package dev.braid.internal.wire;

import dev.braid.internal.run.AttemptEnding;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of a result that a cancellation may have affected. Only the member knows how the attempt ended, but the caller decides
 * what that means, because it has the policy and the discard handler.
 */
public record LateReturn(@Nullable Object value, AttemptEnding ending) implements Serializable {

    private static final long serialVersionUID = 1;

    /** The message of a suppressed exception that tells the caller not to retry a timeout. */
    public static final String NO_RETRY = "the attempt may have had lasting effects despite its timeout";
}
