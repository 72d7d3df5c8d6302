package dev.braid.spring;

import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * All properties of policies and permits.
 *
 * @param fanOut The policies, each a bean with its name.
 * @param permits The sizes of shared pools of permits, each a bean with its name.
 * @param transactionWarning Whether the log says so when tasks use the data source of their caller's transaction.
 * @param elementText Whether exceptions, logs and reports show the text of a task's element. Turning it off affects the whole process.
 */
@ConfigurationProperties("braid")
record BraidProperties(
        @DefaultValue Map<String, FanOutProperties> fanOut,
        @DefaultValue Map<String, Integer> permits,
        @DefaultValue("true") boolean transactionWarning,
        @DefaultValue("true") boolean elementText) {

    /** Where the policies stand. */
    static final String FAN_OUT = "braid.fan-out";

    /** Where the permits stand. */
    static final String PERMITS = "braid.permits";
}
