package dev.braid.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for tracing.
 *
 * @param taskSpans Number of tasks per run that always get a span. Further tasks get one if they fail, are slow, or make calls. Zero
 *     disables all task spans.
 */
@ConfigurationProperties("braid.tracing")
record TracingProperties(@DefaultValue("1000") int taskSpans) {

    TracingProperties {
        if (taskSpans < 0) {
            throw new IllegalArgumentException("braid.tracing.task-spans=" + taskSpans + ": the number must be at least 0");
        }
    }
}
