/** Computes the disk usage of a directory tree by recursively forking a task for each directory. */
@NullMarked
package dev.braid.examples.walk;

import org.jspecify.annotations.NullMarked;
