package dev.braid.spring;

import dev.braid.spring.FanOutProperties.RateProperties;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for policies, permits and rate limits.
 *
 * @param fanOut The policies, each registered as a bean under its name.
 * @param permits The sizes of shared permit pools, each registered as a bean under its name.
 * @param rates The shared rate limits, each registered as a bean under its name.
 * @param transactionWarning Whether to log a warning when tasks use their caller's transactional data source or Hibernate session.
 * @param elementText Whether exceptions, logs and reports show the text of a task's element. Turning it off affects the whole process.
 */
@ConfigurationProperties("braid")
record BraidProperties(
        @DefaultValue Map<String, FanOutProperties> fanOut,
        @DefaultValue Map<String, Integer> permits,
        @DefaultValue Map<String, RateProperties> rates,
        @DefaultValue("true") boolean transactionWarning,
        @DefaultValue("true") boolean elementText) {

    /** The property prefix for policies. */
    static final String FAN_OUT = "braid.fan-out";

    /** The property prefix for permits. */
    static final String PERMITS = "braid.permits";

    /** The property prefix for rate limits. */
    static final String RATES = "braid.rates";
}
