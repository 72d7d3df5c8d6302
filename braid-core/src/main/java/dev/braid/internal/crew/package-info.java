/**
 * The kernel, which runs tasks on virtual threads. It starts the threads on demand, interrupts only the cancelled tasks, and joins the
 * threads. The kernel knows nothing about results.
 *
 * <ul>
 * <li>{@link dev.braid.internal.crew.Crew} starts threads on demand and joins them. It gets the tasks from a
 *     {@link dev.braid.internal.crew.Source} and runs them through its {@link dev.braid.internal.crew.Work}.
 * <li>{@link dev.braid.internal.crew.WorkerLoop} is the code that each thread runs. {@link dev.braid.internal.crew.Worker} is the state
 *     that the thread shares with other threads, and implements the protocol by which a cancellation interrupts exactly one task.
 * <li>A {@code Claimer} decides how many tasks a thread claims at once: the {@code StrictClaimer} for tasks that may block, the {@code
 *     OptimisticClaimer} with its {@code StallWatchdog} for CPU-bound ones.
 * <li>{@code CancellationEnforcer} keeps interrupting cancelled tasks until they finish, and reports stuck tasks.
 * <li>{@code ListSource}, {@code IteratorSource}, {@code ForkSource} and {@code KeyedSource} are the main sources.
 * <li>{@code Roster} tracks all workers, and {@code PausedWorkers} tracks the workers that pause between tasks. {@code IdleThreads} tracks
 *     the threads that wait for tasks, and {@code Joiners} tracks the threads that wait for the crew to close.
 * <li>{@code ReaderThreads} keeps the threads that read the input alive. Other threads read through a {@code DelegatedCall}.
 * </ul>
 */
@NullMarked
package dev.braid.internal.crew;

import org.jspecify.annotations.NullMarked;
