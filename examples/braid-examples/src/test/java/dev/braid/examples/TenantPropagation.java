package dev.braid.examples;

import dev.braid.Propagator;
import java.util.List;

/** Makes every call in these tests propagate the tenant. The guide quotes this class. */
public class TenantPropagation implements Propagator.Provider {

    @Override
    public List<Propagator> propagators() {
        return List.of(Propagator.of(Tenant.CURRENT));
    }
}
