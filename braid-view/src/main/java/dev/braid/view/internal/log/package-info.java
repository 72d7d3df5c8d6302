/** Encodes runs as JSON lines for HTML reports, the live dashboard and traces. */
@NullMarked
package dev.braid.view.internal.log;

import org.jspecify.annotations.NullMarked;
