package dev.braid.spring;

import dev.braid.spring.FanOutProperties.RateProperties;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for policies, permits and rate limits.
 *
 * @param fanOut The policies, each registered as a bean under its name. Environment variables such as BRAID_FANOUT_LINKCHECK_LIMIT=5 also
 *     change or create policies.
 * @param permits The sizes of shared permit pools, each registered as a bean under its name. The sizes follow a Spring Cloud refresh.
 *     Attempts queue for a permit in order, and their timeout starts only once they have one, whereas waiting for a pooled connection
 *     counts against it.
 * @param rates The shared rate limits, each registered as a bean under its name. Their attempts follow a Spring Cloud refresh. To pause
 *     one after a 429 response, inject the Rate and call its pause method.
 * @param transactionWarning Whether to log a warning when tasks use their caller's transactional data source or Hibernate session. Each
 *     warning is logged once per policy.
 * @param elementText Whether exceptions, logs, spans and reports show the text of elements and keys, in the whole process. If it is not
 *     set, they show only names, such as the ones from withTaskNames. False hides those too.
 */
@ConfigurationProperties("braid")
record BraidProperties(
        @DefaultValue Map<String, FanOutProperties> fanOut,
        @DefaultValue Map<String, Integer> permits,
        @DefaultValue Map<String, RateProperties> rates,
        @DefaultValue("true") boolean transactionWarning,
        @Nullable Boolean elementText) {

    /** The property prefix for policies. */
    static final String FAN_OUT = "braid.fan-out";

    /** The property prefix for permits. */
    static final String PERMITS = "braid.permits";

    /** The property prefix for rate limits. */
    static final String RATES = "braid.rates";
}
