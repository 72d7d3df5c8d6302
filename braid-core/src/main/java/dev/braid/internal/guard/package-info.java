/**
 * Lets the Spring Boot starter roll back interrupted transactions, keep a run's input and stages from leaving their caller's transaction,
 * and wait for runs during shutdown. Also drains blocks when the JVM shuts down. Exported only to that module.
 */
@NullMarked
package dev.braid.internal.guard;

import org.jspecify.annotations.NullMarked;
