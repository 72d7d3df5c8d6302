/** Connects the command to a cluster of Hazelcast, and starts members. */
@NullMarked
package dev.braid.cli.hazelcast;

import org.jspecify.annotations.NullMarked;
