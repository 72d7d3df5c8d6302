package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/** The default case, which is selected if no other case is ready immediately. */
record OtherwiseCase<R extends @Nullable Object, X extends Exception>(CaseCallable<? extends R, ? extends X> function)
        implements Case<R, X> {}
