package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/** A timeout, in nanoseconds from the call of the select. */
record AfterCase<R extends @Nullable Object, X extends Exception>(long nanos, CaseCallable<? extends R, ? extends X> function)
        implements Case<R, X> {}
