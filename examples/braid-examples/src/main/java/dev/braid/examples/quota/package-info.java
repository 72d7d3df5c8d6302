/** Rate limiting by tokens. */
@NullMarked
package dev.braid.examples.quota;

import org.jspecify.annotations.NullMarked;
