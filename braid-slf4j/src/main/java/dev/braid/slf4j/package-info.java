/** Propagates the caller's SLF4J MDC to tasks and adds run and task names to it. */
@NullMarked
package dev.braid.slf4j;

import org.jspecify.annotations.NullMarked;
