/** Applies the caller's deadline and cancellation to Spring's HTTP clients. */
@NullMarked
package dev.braid.spring.http;

import org.jspecify.annotations.NullMarked;
