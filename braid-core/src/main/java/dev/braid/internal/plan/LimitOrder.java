package dev.braid.internal.plan;

import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.internal.context.InternalAccess;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Sorts a policy's permit pools or rate limits into creation order, so that the order in which the user passed them does not matter. */
public final class LimitOrder {

    public static final InternalAccess<ToLongFunction<Permits>> POOL_ID = new InternalAccess<>(Permits.class);
    public static final InternalAccess<ToLongFunction<Rate>> RATE_ID = new InternalAccess<>(Rate.class);

    private LimitOrder() {}

    static List<Permits> ofPermits(Permits first, Permits[] others) {
        return sorted("FanOut.withPermits", first, others, POOL_ID.get());
    }

    static List<Rate> ofRates(Rate first, Rate[] others) {
        return sorted("FanOut.withRate", first, others, RATE_ID.get());
    }

    private static <L> List<L> sorted(String method, L first, L[] others, ToLongFunction<L> id) {
        Map<Long, L> byId = new TreeMap<>();
        byId.put(id.applyAsLong(Objects.requireNonNull(first, "first")), first);
        for (L limit : Objects.requireNonNull(others, "others")) {
            if (byId.put(id.applyAsLong(Objects.requireNonNull(limit, "others contains null")), limit) != null) {
                throw new IllegalArgumentException(
                        method + ": two arguments share one limit (" + limit + "); pass it once, with the sum of the costs");
            }
        }
        return List.copyOf(byId.values());
    }
}
