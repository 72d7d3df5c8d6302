/** Keeps a lease alive while work is in progress. */
@NullMarked
package dev.braid.examples.lease;

import org.jspecify.annotations.NullMarked;
