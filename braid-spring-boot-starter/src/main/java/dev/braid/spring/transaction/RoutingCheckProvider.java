package dev.braid.spring.transaction;

import dev.braid.Propagator;
import java.util.List;
import org.springframework.util.ClassUtils;

/** Adds the check for lost routing keys to every call, if spring-jdbc is present. This class is public only for the service loader. */
public final class RoutingCheckProvider implements Propagator.Provider {

    static final boolean SPRING_JDBC = ClassUtils.isPresent(
            "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource", RoutingCheckProvider.class.getClassLoader());

    /** Called by the service loader. */
    public RoutingCheckProvider() {}

    @Override
    public List<Propagator> propagators() {
        return SPRING_JDBC ? List.of(new RoutingCheck()) : List.of();
    }
}
