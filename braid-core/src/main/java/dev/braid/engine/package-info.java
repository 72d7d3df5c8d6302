/**
 * Runs tasks on the members of an existing cluster. {@code CRAWL.on(engine)} returns a {@link dev.braid.engine.RemoteFanOut}, whose methods
 * mirror {@link dev.braid.FanOut} but take a serializable {@link dev.braid.engine.RemoteFunction} or
 * {@link dev.braid.engine.RemoteConsumer}. A {@link dev.braid.engine.ScopedValueKey} identifies a scoped value to propagate, and
 * {@link dev.braid.engine.RemoteTask} tells a task whether it is being rerun.
 *
 * <p>An {@link dev.braid.engine.Engine} is the transport for one kind of cluster. On each member, a {@link dev.braid.engine.TaskServer}
 * handles its requests, offering the slots, tags and resources of a {@link dev.braid.engine.MemberProfile}. A
 * {@link dev.braid.engine.ClusterSecret} authenticates the messages between them.
 */
@NullMarked
package dev.braid.engine;

import org.jspecify.annotations.NullMarked;
