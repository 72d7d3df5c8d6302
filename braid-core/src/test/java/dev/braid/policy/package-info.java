/** Tests policies as a whole: validation, {@code toString}, and the nesting order of their options. */
@NullMarked
package dev.braid.policy;

import org.jspecify.annotations.NullMarked;
