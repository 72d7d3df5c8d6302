/**
 * A run whose tasks run on other machines. At the caller it is an ordinary run, whose function sends each task to a member and waits for
 * the answer: {@link dev.braid.internal.remote.RemoteCall}. So all that a policy says about many tasks holds as it does for local ones.
 *
 * <p>{@code Cluster} finds the members and notices their loss; its {@code Dispatcher} distributes the tasks of all {@code RemoteRun}s, with
 * their {@code SharedPermits}. A {@code MemberLink} has the tasks and {@code SentReservation}s at one member, and its {@code Connection}
 * talks to that member by the engine's {@code Transport}. {@code CapacitySource} lets a run take as many tasks as the members can use, and
 * {@code CapacityEstimator} estimates how many these are.
 */
@NullMarked
package dev.braid.internal.remote;

import org.jspecify.annotations.NullMarked;
