/** Tests the {@code ExecutorService} that a policy creates. */
@NullMarked
package dev.braid.executor;

import org.jspecify.annotations.NullMarked;
