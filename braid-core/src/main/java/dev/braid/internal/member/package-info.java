/**
 * The member side of a cluster, which runs tasks for callers on other machines. Start with {@link dev.braid.internal.member.MemberNode}.
 *
 * <p>Each caller has a {@code CallerSession}, which executes the caller's commands, and a {@code Responder}, which buffers the events that
 * the caller has not received yet. Each of the caller's runs is a {@code MemberRun}, a local run that takes {@code MemberTask}s from a
 * queue. {@code MemberFanIn} reports the tasks' outcomes. The {@code ResourcePool} manages the reservations of all callers.
 */
@NullMarked
package dev.braid.internal.member;

import org.jspecify.annotations.NullMarked;
