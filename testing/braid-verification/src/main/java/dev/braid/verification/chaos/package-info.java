/**
 * The chaos test, in which ten callers use three members while faults are injected, and a checker verifies Braid's guarantees. Start with
 * {@link dev.braid.verification.chaos.Chaos}.
 *
 * <p>A seed determines a {@code History}, which is a schedule of {@code Fault}s. A {@code Testbed} runs the history, either with real
 * processes or in virtual time. Each {@code Node} makes {@code PlannedCall}s, whose {@code Job}s run on the members. Calls and jobs write
 * an {@code Entry} to a journal when they start and finish, and the {@code Checker} analyzes that journal.
 *
 * <p>A history lasts 30 seconds and contains up to five faults: a kill, a graceful restart, a pause, a slow or broken link, a network
 * partition among members or between members and a caller, a full heap, a full disk that makes every task on a member fail immediately, or
 * a task that crashes its member. Meanwhile, the three members and seven callers in two client processes make calls of all kinds. Half of
 * the calls retry tasks that failed because of a full disk. Each call checks that it got every result, in order, with one outcome per task.
 *
 * <p>One member has a different version of a class. The cluster has a secret, except in every fourth virtual history, and two additional
 * callers have the wrong secret or no secret.
 */
@NullMarked
package dev.braid.verification.chaos;

import org.jspecify.annotations.NullMarked;
