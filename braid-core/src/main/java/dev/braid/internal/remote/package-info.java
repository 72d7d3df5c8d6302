/**
 * The caller side of runs whose tasks execute on other machines. On the caller, such a run is an ordinary run, whose function sends each
 * task to a member and waits for the result: {@link dev.braid.internal.remote.RemoteCall}. Policy options that apply across tasks therefore
 * work as they do in a local run.
 *
 * <ul>
 * <li>{@code Cluster} discovers the members, detects lost members, and owns the only lock. {@code Membership} indexes the members, with a
 *     {@code MemberGroup} for each set of {@code Requirements}.
 * <li>{@code Dispatcher} places the tasks of all {@code RemoteRun}s. It ranks members by {@code Fit}, which consults the
 *     {@code OutlierDetector}, and the {@code LoadBalancer} chooses among the best. Tasks wait in {@code Backlog}s for a slot, for
 *     resources that a {@code ResourceSearch} finds, or for {@code SharedPermits}.
 * <li>{@code RetryPlacement} and {@code PoisonTaskDetector} restrict where a task runs after a failure or the loss of a member. The
 *     {@code RateGate} checks a task's rate limit tokens when the task is sent.
 * <li>A {@code MemberLink} tracks the tasks and reservations on one member. Its {@code Connection} talks to that member over the engine's
 *     {@code Transport}.
 * <li>{@code CapacitySource} lets a run claim as many tasks as the members can use, and {@code CapacityEstimator} estimates that number.
 *     {@code RetrySlots} adds the slots of tasks that are waiting to retry.
 * </ul>
 *
 * <p>A member gets about 75 ms of work per slot, and less toward the end of a run. The dispatcher reserves a share for members that have
 * not responded yet. All runs share an index of members by load, so placing a task normally costs O(log members). Only the 100 ms tick and
 * membership changes visit every member.
 *
 * <p>Results arrive by long polling: a member holds a request until enough tasks have finished, for at most 100 ms. A connection keeps two
 * requests in flight and batches whatever accumulates into the next request, so many small tasks need few messages. The caller measures a
 * member's silence on an {@code AwakeClock}, which excludes the caller's own pauses.
 *
 * <p>Resources and shared limits are reservations in a member's {@code ResourcePool}. A task waits at the caller until its reservation is
 * granted. Resources are granted by the first member that the search finds. A permit for a shared limit is granted by the single member
 * that enforces that limit.
 */
@NullMarked
package dev.braid.internal.remote;

import org.jspecify.annotations.NullMarked;
