/** Configures an engine that runs tasks on the application's Hazelcast cluster. */
@NullMarked
package dev.braid.spring.cluster;

import org.jspecify.annotations.NullMarked;
