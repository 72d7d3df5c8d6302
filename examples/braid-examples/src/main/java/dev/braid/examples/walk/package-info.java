/** Disk usage of a directory tree. Each directory is a task, which forks its subdirectories. */
@NullMarked
package dev.braid.examples.walk;

import org.jspecify.annotations.NullMarked;
