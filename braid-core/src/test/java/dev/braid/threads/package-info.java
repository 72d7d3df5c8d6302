/** Tests how runs use threads: CPU-bound tasks, batching, locks and thread names. */
@NullMarked
package dev.braid.threads;

import org.jspecify.annotations.NullMarked;
