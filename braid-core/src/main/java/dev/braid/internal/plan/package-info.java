/**
 * Policies, and the plans that forms make from them.
 *
 * <p>A {@link dev.braid.internal.plan.Policy} keeps its options in groups. A form does not run the policy itself: it builds a {@link
 * dev.braid.internal.plan.RunPlan} from the groups that it accepts, so an option reaches only the forms that accept its group.
 *
 * <p>To add an option, put it in a group that the intended forms accept, or in a new group. Then give it a row in the table of options and
 * forms that {@code OptionsAndFormsTest} reads and checks.
 */
@NullMarked
package dev.braid.internal.plan;

import org.jspecify.annotations.NullMarked;
