package dev.braid.slf4j.internal;

import dev.braid.Propagator;
import dev.braid.slf4j.MdcPropagator;
import java.util.List;

/** Makes every call propagate the MDC. */
public final class MdcProvider implements Propagator.Provider {

    /** Called by the service loader. */
    public MdcProvider() {}

    @Override
    public List<Propagator> propagators() {
        return List.of(new MdcPropagator());
    }
}
