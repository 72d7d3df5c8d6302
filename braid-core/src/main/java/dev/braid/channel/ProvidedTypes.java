package dev.braid.channel;

import dev.braid.internal.context.ChannelAccess;

/** Describes this package's types to runs, which close discarded senders and look behind a {@link ChannelClosedException}. */
final class ProvidedTypes implements ChannelAccess.ChannelTypes {

    @Override
    public boolean isSender(Object value) {
        return value instanceof Sender;
    }

    @Override
    public void close(Object sender) {
        ((Sender<?>) sender).close();
    }

    @Override
    public boolean isClosedException(Throwable thrown) {
        return thrown instanceof ChannelClosedException;
    }
}
