/**
 * A run whose tasks run on other machines. At the caller it is an ordinary run, whose function sends each task to a member and waits for
 * the answer: {@link dev.braid.internal.remote.RemoteCall}. So all that a policy says about many tasks holds as it does for local ones.
 *
 * <ul>
 * <li>{@code Cluster} discovers the members, detects their loss, and has the only lock. {@code Membership} indexes them, with a
 *     {@code MemberGroup} for each set of {@code Requirements}.
 * <li>{@code Dispatcher} places the tasks of all {@code RemoteRun}s. It ranks members by {@code Fit}, which consults the
 *     {@code OutlierDetector}, and the {@code LoadBalancer} chooses among the best. Tasks wait in {@code Backlog}s, for a slot or for
 *     what a {@code ResourceSearch} finds, or for {@code SharedPermits}.
 * <li>A {@code MemberLink} tracks the tasks and reservations at one member. Its {@code Connection} talks to that member over the engine's
 *     {@code Transport}.
 * <li>{@code CapacitySource} lets a run claim as many tasks as the members can use, and {@code CapacityEstimator} estimates that number.
 * </ul>
 */
@NullMarked
package dev.braid.internal.remote;

import org.jspecify.annotations.NullMarked;
