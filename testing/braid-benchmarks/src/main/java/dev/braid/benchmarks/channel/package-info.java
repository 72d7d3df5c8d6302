/** Braid's channels and their peers: ways to pass elements from senders to receivers. */
@NullMarked
package dev.braid.benchmarks.channel;

import org.jspecify.annotations.NullMarked;
