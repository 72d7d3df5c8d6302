/**
 * Braid's Flight Recorder events: {@code RunEvent}, {@code TaskEvent} and {@code StuckEvent}, linked by {@code RunId}. Code that may run
 * without the {@code jdk.jfr} module must use only the {@code Flight} class.
 */
@NullMarked
package dev.braid.internal.flight;

import org.jspecify.annotations.NullMarked;
