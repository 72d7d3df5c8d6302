/**
 * The clocks, timers and threads that runs use, behind the {@link dev.braid.internal.host.Host} interface. Tests substitute their own host.
 *
 * <p>In production, timers and callbacks each have a {@code Scheduler}. A timer's action must not block or call user code, which
 * includes {@code toString}, {@code getMessage} and the logging backend. The action passes such work to
 * {@link dev.braid.internal.host.Host#execute}; code that is only sometimes reached from a timer uses
 * {@link dev.braid.internal.host.SystemHost#runOffTimer}. An action that calls user code is responsible for setting the context class
 * loader.
 *
 * <p>{@code SystemHost} is the production host. {@code ComputingThreads} runs long CPU-bound tasks; a {@code TimeSlice} tells a busy thread
 * when to yield, and {@code CarrierTurns} lets it do so fairly. A {@code Watchdog} runs a periodic check as long as there is anything to
 * check, and a {@code TimerChain} is a sequence of timers that can be closed. {@link dev.braid.internal.host.FullHeap} describes what
 * happens when memory runs out. {@code Cancellation} and {@code Interrupts} abort blocking calls; {@code ContextClassLoader} sets the class
 * loader for user code, and {@code BraidLog} writes to the log. A {@code Spinner} waits for handoffs between threads.
 *
 * <p>One {@code braid-callback} thread is enough while actions are quick. Every 20 ms, {@code braid-monitor} checks whether the actions are
 * slow or blocked, and if so adds threads in doubling batches. Even {@code braid-timer} can block: {@code Thread.interrupt()} closes the
 * channel on which the interrupted thread is blocked, and any stream that the channel wraps. {@code InterruptWatchdog} frees it if
 * it can, and otherwise another thread takes over the timers within about 100 ms. All these threads are daemons, and exit after 10 idle
 * seconds.
 */
@NullMarked
package dev.braid.internal.host;

import org.jspecify.annotations.NullMarked;
