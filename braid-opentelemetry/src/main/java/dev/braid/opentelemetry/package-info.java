/** OpenTelemetry traces and metrics for runs and tasks. */
@NullMarked
package dev.braid.opentelemetry;

import org.jspecify.annotations.NullMarked;
