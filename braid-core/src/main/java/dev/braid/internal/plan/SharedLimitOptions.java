package dev.braid.internal.plan;

import dev.braid.Permits;
import dev.braid.Rate;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The permits and rate limits of a policy.
 *
 * @param elementOf extracts a task's element, which is passed to the cost functions
 * @param identity distinguishes this policy from others that share its limits; ignored by {@code equals}
 */
public record SharedLimitOptions(List<Permits> permits, List<Rate> rates, UnaryOperator<Object> elementOf, PolicyIdentity identity) {

    static final SharedLimitOptions NONE = new SharedLimitOptions(List.of(), List.of(), UnaryOperator.identity(), new PolicyIdentity(null));

    /** Returns a copy with the limits of both options, and the other components of {@code later}. */
    public SharedLimitOptions plus(SharedLimitOptions later) {
        return new SharedLimitOptions(permits, rates, later.elementOf, later.identity).plusPermits(later.permits).plusRates(later.rates);
    }

    SharedLimitOptions plusPermits(List<Permits> more) {
        return new SharedLimitOptions(LimitOrder.union(permits, more, LimitOrder.POOL_ID.get()), rates, elementOf, identity);
    }

    SharedLimitOptions plusRates(List<Rate> more) {
        return new SharedLimitOptions(permits, LimitOrder.union(rates, more, LimitOrder.RATE_ID.get()), elementOf, identity);
    }

    SharedLimitOptions withElementExtractor(UnaryOperator<Object> elementOf) {
        return new SharedLimitOptions(permits, rates, elementOf, identity);
    }

    SharedLimitOptions withNewIdentity() {
        return new SharedLimitOptions(permits, rates, elementOf, new PolicyIdentity(identity == NONE.identity ? null : identity));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SharedLimitOptions that && permits.equals(that.permits) && rates.equals(that.rates);
    }

    @Override
    public int hashCode() {
        return Objects.hash(permits, rates);
    }
}
