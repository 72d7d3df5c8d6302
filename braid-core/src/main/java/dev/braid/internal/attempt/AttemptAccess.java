package dev.braid.internal.attempt;

import dev.braid.Hedge;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.internal.context.InternalAccess;
import dev.braid.internal.limit.PermitRequest;
import dev.braid.internal.limit.RateRequest;
import java.util.function.Function;

/** Gives Braid's packages access to the internal objects behind {@link Retry}, {@link Hedge}, {@link Permits} and {@link Rate}. */
public final class AttemptAccess {

    public static final InternalAccess<Function<Retry, RetryRule>> RETRY = new InternalAccess<>(Retry.class);
    public static final InternalAccess<Function<RetryRule, Retry>> RETRY_OF_RULE = new InternalAccess<>(Retry.class);
    public static final InternalAccess<Function<Hedge, HedgeDelay>> HEDGE = new InternalAccess<>(Hedge.class);
    public static final InternalAccess<Function<Permits, PermitRequest>> PERMITS = new InternalAccess<>(Permits.class);
    public static final InternalAccess<Function<Rate, RateRequest>> RATE = new InternalAccess<>(Rate.class);

    private AttemptAccess() {}
}
