package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/** A timeout case. The timeout is in nanoseconds and starts when the select is called. */
record AfterCase<R extends @Nullable Object, X extends Exception>(long nanos, CaseCallable<? extends R, ? extends X> function)
        implements Case<R, X> {}
