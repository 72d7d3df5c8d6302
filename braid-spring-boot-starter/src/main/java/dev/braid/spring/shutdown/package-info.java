/** Tracks an application's runs and shuts them down gracefully. */
@NullMarked
package dev.braid.spring.shutdown;

import org.jspecify.annotations.NullMarked;
