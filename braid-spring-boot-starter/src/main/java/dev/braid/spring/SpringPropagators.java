package dev.braid.spring;

import dev.braid.Propagator;
import dev.braid.micrometer.internal.RegistryPropagator;
import dev.braid.opentelemetry.Tracing;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.ClassUtils;

/**
 * Makes every call propagate the thread-locals that are registered with Micrometer, such as Spring Security's user, and then the trace,
 * the locale and the request attributes. The later ones override what a registered accessor sets. The MDC has its own provider. All this
 * state is static, so no application context is needed.
 *
 * <p>The trace is propagated even without a tracer bean, because the OpenTelemetry Java agent declares none. Tracing through
 * {@code GlobalOpenTelemetry} is no alternative, because reading it prevents the application from setting it later.
 *
 * @hidden public only for the service loader
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the standard tag @hidden
public final class SpringPropagators implements Propagator.Provider {

    static final String SPAN = "io.opentelemetry.api.trace.Span";
    static final String REQUEST_HOLDER = "org.springframework.web.context.request.RequestContextHolder";

    /** Called by the service loader. */
    public SpringPropagators() {}

    @Override
    public List<Propagator> propagators() {
        List<Propagator> all = new ArrayList<>(List.of(RegistryPropagator.ALL, new LocalePropagator()));
        if (isPresent(SPAN)) {
            all.add(Tracing.propagator());
        }
        if (isPresent(REQUEST_HOLDER)) {
            all.add(Web.propagator());
        }
        return all;
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, SpringPropagators.class.getClassLoader());
    }

    /** Isolates the references to spring-web, which may be missing from the class path. */
    private static final class Web {

        static Propagator propagator() {
            return new RequestPropagator();
        }
    }
}
