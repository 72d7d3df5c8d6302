/** Rate limiting per host. */
@NullMarked
package dev.braid.examples.polite;

import org.jspecify.annotations.NullMarked;
