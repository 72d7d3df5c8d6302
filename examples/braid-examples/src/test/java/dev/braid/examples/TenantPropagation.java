package dev.braid.examples;

import dev.braid.Propagator;
import java.util.List;

/** The guide's provider. A provider applies to a whole JVM, so only {@link Tenant#jvmWithProvider} registers it. */
public class TenantPropagation implements Propagator.Provider {

    @Override
    public List<Propagator> propagators() {
        return List.of(Propagator.of(Tenant.CURRENT));
    }
}
