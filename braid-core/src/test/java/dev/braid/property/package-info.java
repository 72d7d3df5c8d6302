/**
 * Property tests that generate random programs of nested runs, called <em>trees</em>, execute them in virtual time, and check the
 * guarantees P1 to P10.
 *
 * <ol>
 * <li><em>Generator.</em> {@link dev.braid.property.TreeGenerator} generates a {@link dev.braid.property.Tree} from a seed. A tree is plain
 *     data. It describes a run's policy and source, the steps of each task, and any external cancellations and interrupts. A step may start
 *     a nested run.</li>
 * <li><em>Run.</em> {@link dev.braid.property.Player} executes the tree in virtual time, where the tree's schedule determines the
 *     thread interleaving. {@code PolicyFactory} and {@code RunDriver} make the actual calls to Braid, while {@code StepRunner} and {@code
 *     ScopeBlock} run the steps of tasks and blocks.</li>
 * <li><em>Checks.</em> Each run has a {@link dev.braid.property.Call}, which records the run's events and checks each event when it
 *     happens. Each class whose name ends in {@code Checks} verifies one group of guarantees, and {@code CheckingObserver} compares
 *     observer callbacks with the recorded events. {@link dev.braid.property.Trace} collects all events and violations.</li>
 * </ol>
 *
 * <p>{@code RandomTreesTest} repeats these steps for many seeds. Regression tests such as {@code CancellationRaceTest} use fixed trees.
 * Violations do not stop a tree, so a failure shows all violations.
 *
 * <p>{@code RandomPartsTest} generates graphs instead of trees, because the parts of a page can wait for each other.
 *
 * <p>One run in five is a scope, whose block and tasks fork, join, cancel, sleep, start other runs and throw. One run in three has options
 * that affect attempts. All runs in a tree share one {@code Permits}, one {@code Rate} and one {@code RetryBudget}.
 *
 * <p>The following invariants are checked. P11 is not covered. P12 cannot be checked, because there is only one carrier.
 *
 * <ul>
 * <li>P1: Nothing starts, runs or pulls after the call returns. No fork outlives a join, and no thread, timer or permit leaks.
 * <li>P2: The call throws the first failure, or the caller's interrupt with that failure attached. Suppressed exceptions are distinct and
 *     bounded in number. A scope neither loses a failure nor throws it twice.
 * <li>P3: No task, fork or attempt starts after the first failure, a deadline or a completed {@code cancel()}, except for elements already
 *     taken from an iterator. Such an element reaches the function or the call's exception, and a per-key limit withholds it unless a call
 *     may stop early. The same holds after a drain, which interrupts no task and stops none of its nested calls.
 * <li>P4: Every call returns. Whenever no thread is runnable, each waiting call has a task in progress.
 * <li>P5: Interrupts reach only cancelled tasks, never the next task or the caller. An interrupt deferred by a shield arrives when the
 *     shield exits. A stuck task is reported once.
 * <li>P6: Every outcome and fork matches what its task did, including the number of attempts. {@code LatenessModel} predicts
 *     which late results are kept, and which attempts must not be retried.
 * <li>P7: Results arrive in input or completion order, and at most one window of results is buffered.
 * <li>P8: Concurrency reaches the limit but never exceeds it, and nothing is pulled beyond the limit. Permits, the rate limit and the retry
 *     budget hold across all runs.
 * <li>P9: Tasks see the earliest enclosing deadline, and waits time out at that deadline and no earlier.
 * <li>P10: Every task that can run does run.
 * <li>Under {@code withOrderPer}, the elements of a key that reach the function are a prefix of its input, and only the last can fail. The
 *     others are skipped with that failure as the cause, unless the run has stopped.
 * </ul>
 *
 * <p>Two things cannot be observed from outside: the order in which hedged tasks fail, and how many failures a fractional tolerance allows
 * before an iterator or scope is exhausted. In those cases the checks accept any of the failures.
 */
package dev.braid.property;
