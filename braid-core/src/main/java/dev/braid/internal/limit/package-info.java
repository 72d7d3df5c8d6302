/**
 * The limits that many runs share: permits and rates.
 *
 * <ul>
 * <li><b>Permits.</b> A {@code PermitRequest} takes permits from a {@code PermitPool}, whose size may be set by an {@code AdaptiveLimit}. A
 *     {@code PermitContext} holds the acquired permits. {@code PermitLoans} passes permits between the parts of a call.
 * <li><b>Rates.</b> A {@code RateAcquisition} takes the tokens for one or more {@code RateRequest}s, with a {@code RateClaim} on each
 *     {@code RateLimiter}. A {@code RateAlgorithm} counts the tokens, and a {@code ReportedQuota} caps them at what the service has
 *     left. A {@code RateContext} lets the function settle its cost and report that quota. {@code PartTokens} makes a part pass
 *     {@code RateCopies} when it resumes.
 * <li><b>Both.</b> A {@code JointAcquisition} acquires from all the pools and rates in a {@code LimitSet}. While the acquisition waits for
 *     one limit, {@code PoolLanes} lets other attempts use the acquisition's permits.
 * <li><b>Waiting.</b> Limits keep a {@code QueueEntry} for each waiting attempt in a {@code WaitQueue}. Under overload,
 *     {@code OverloadControl} decides which entries to skip, using a {@code CallHistory} and a {@code DurationEstimate} per policy. An
 *     executor's cancelled commands wait in a pool's {@code LateLine}.
 * </ul>
 */
@NullMarked
package dev.braid.internal.limit;

import org.jspecify.annotations.NullMarked;
