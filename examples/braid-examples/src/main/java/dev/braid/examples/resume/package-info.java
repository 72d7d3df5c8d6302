/** A batch that resumes after a crash. */
@NullMarked
package dev.braid.examples.resume;

import org.jspecify.annotations.NullMarked;
