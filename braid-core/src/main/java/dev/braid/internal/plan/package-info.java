/**
 * Policies, and the run plans that are derived from them.
 *
 * <p>A {@link dev.braid.internal.plan.Policy} keeps its options in groups. A form does not use the policy directly. Instead, the form
 * builds a {@link dev.braid.internal.plan.RunPlan} from the groups that it accepts. An option therefore reaches only the forms that accept
 * its group.
 *
 * <p>To add an option, put it in a group that the intended forms accept, or in a new group. Then add a row for the option to the table of
 * options and forms that {@code OptionsAndFormsTest} reads and checks.
 */
@NullMarked
package dev.braid.internal.plan;

import org.jspecify.annotations.NullMarked;
