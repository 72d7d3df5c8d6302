/** A batch that resumes after a crash, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.resume;

import org.jspecify.annotations.NullMarked;
