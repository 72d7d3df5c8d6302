package dev.braid.internal.context;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets runs recognize the types of the channel package, on which they must not depend. */
public final class ChannelAccess {

    /** Written once, by the static initializer of {@code Channel}. While it is null, no channel exists. */
    private static volatile @Nullable ChannelTypes types;

    private ChannelAccess() {}

    /** Implemented by the channel package. */
    public interface ChannelTypes {

        boolean isSender(Object value);

        void close(Object sender);

        boolean isClosedException(Throwable thrown);
    }

    public static void provide(ChannelTypes provided) {
        types = provided;
    }

    /** Returns whether {@code value} is a channel or one of its senders. */
    public static boolean isSender(Object value) {
        ChannelTypes known = types;
        return known != null && known.isSender(value);
    }

    /** Closes an object for which {@link #isSender} is true. */
    public static void close(Object sender) {
        Objects.requireNonNull(types).close(sender);
    }

    /** Returns whether {@code thrown} is a {@code ChannelClosedException}. */
    public static boolean isClosedException(Throwable thrown) {
        ChannelTypes known = types;
        return known != null && known.isClosedException(thrown);
    }
}
