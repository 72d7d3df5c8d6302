/** Tests deadlines, task timeouts, and the timers that enforce them. */
@NullMarked
package dev.braid.deadline;

import org.jspecify.annotations.NullMarked;
