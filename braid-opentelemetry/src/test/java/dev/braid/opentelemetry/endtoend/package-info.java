/** End-to-end tests that run a traced program in a separate JVM and check the spans that it exports. */
@NullMarked
package dev.braid.opentelemetry.endtoend;

import org.jspecify.annotations.NullMarked;
