/** Tests error handling: outcomes, tolerated failures, and the contents of exceptions. */
@NullMarked
package dev.braid.errors;

import org.jspecify.annotations.NullMarked;
