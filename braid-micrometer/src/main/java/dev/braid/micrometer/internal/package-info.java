/** Propagation code that this module shares with the Spring Boot starter. Not part of the API. */
@NullMarked
package dev.braid.micrometer.internal;

import org.jspecify.annotations.NullMarked;
