package dev.braid.spring.transaction;

import dev.braid.Propagator;
import java.util.List;

/** Adds the check for lost tenants to every call. This class is public only for the service loader. */
public final class RoutingCheckProvider implements Propagator.Provider {

    /** Called by the service loader. */
    public RoutingCheckProvider() {}

    @Override
    public List<Propagator> propagators() {
        return List.of(new RoutingCheck());
    }
}
