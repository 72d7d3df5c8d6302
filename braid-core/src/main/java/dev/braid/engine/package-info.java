/**
 * Runs tasks on the machines of an existing cluster. {@code CRAWL.on(engine)} returns a {@link dev.braid.engine.RemoteFanOut}, which has
 * the forms of a {@link dev.braid.FanOut}. Its functions are {@link dev.braid.engine.RemoteFunction}s and {@link
 * dev.braid.engine.RemoteConsumer}s; a {@link dev.braid.engine.ScopedValueKey} names a scoped value for it, and a {@link
 * dev.braid.engine.RemoteTask} tells a task how often it has begun.
 *
 * <p>An {@link dev.braid.engine.Engine} carries messages to the members of one kind of cluster, and a {@link dev.braid.engine.TaskServer}
 * answers them there, with the slots, tags and resources of its {@link dev.braid.engine.MemberProfile}. A {@link
 * dev.braid.engine.ClusterSecret} authenticates these messages.
 */
@NullMarked
package dev.braid.engine;

import org.jspecify.annotations.NullMarked;
