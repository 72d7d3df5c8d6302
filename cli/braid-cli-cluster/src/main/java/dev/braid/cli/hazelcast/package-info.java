/** Connects the command to a Hazelcast cluster, and starts members. */
@NullMarked
package dev.braid.cli.hazelcast;

import org.jspecify.annotations.NullMarked;
