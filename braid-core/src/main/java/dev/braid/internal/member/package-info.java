/**
 * A member of a cluster: runs tasks for callers on other machines. Start with {@link dev.braid.internal.member.MemberNode}.
 *
 * <p>Each caller has a {@code CallerSession}, which carries out its commands, and a {@code Responder} with the events that it has not received.
 * Each of its runs is a {@code MemberRun}, a local run that takes its {@code MemberTask}s from a queue; {@code MemberFanIn} reports their ends.
 * The {@code ResourcePool} has the reservations of all callers.
 */
@NullMarked
package dev.braid.internal.member;

import org.jspecify.annotations.NullMarked;
