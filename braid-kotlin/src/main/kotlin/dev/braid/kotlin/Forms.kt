/*
 * Forms of FanOut without the type parameter for checked exceptions, which Kotlin cannot infer. A member of FanOut wins over an extension
 * that has its name and fits the call too, so the policy is the first argument here.
 */
package dev.braid.kotlin

import dev.braid.Context
import dev.braid.FanOut
import dev.braid.Outcome
import dev.braid.Permits
import dev.braid.Rate
import dev.braid.Retry
import dev.braid.Scope

/**
 * Applies [function] to each element concurrently under [policy], and returns the results in input order. Blocks until all tasks have
 * finished; the first failure cancels the rest.
 *
 *     val pages = urls.map(FanOut.limit(8)) { fetch(it) }
 *
 * A collection is copied when the call starts. Any other iterable is consumed lazily as threads become available, so it can be very long.
 * The other `Iterable` extensions behave the same way.
 *
 * @throws Exception the first exception thrown by [function], not wrapped
 * @see FanOut for the exceptions that any run can throw
 */
public fun <T : Any, R> Iterable<T>.map(policy: FanOut, function: (T) -> R): List<R> =
    if (this is Collection) policy.map<T, R, Exception>(this, function) else policy.map<T, R, Exception>(iterator(), function)

/**
 * Performs [action] on each element concurrently under [policy]. Blocks until all tasks have finished; the first failure cancels the rest.
 * Memory use does not grow with the number of elements, except that a collection is copied.
 *
 * @throws Exception the first exception thrown by [action], not wrapped
 */
public fun <T : Any> Iterable<T>.forEach(policy: FanOut, action: (T) -> Unit): Unit =
    if (this is Collection) policy.forEach<T, Exception>(this, action) else policy.forEach<T, Exception>(iterator(), action)

/**
 * Applies [function] to each element concurrently under [policy], and returns the outcomes in input order. Blocks until all tasks have
 * finished. A failure is reported as an outcome instead of being thrown.
 */
public fun <T : Any, R> Iterable<T>.outcomes(policy: FanOut, function: (T) -> R): List<Outcome<R>> =
    if (this is Collection) policy.outcomes(this, function) else policy.outcomes(iterator(), function)

/**
 * Applies [function] to the elements concurrently under [policy], and returns the first successful result. Cancels the remaining tasks and
 * blocks until they have finished.
 *
 * @throws IllegalArgumentException if there are no elements
 * @throws Exception the first exception thrown by [function], if every task fails
 */
public fun <T : Any, R> Iterable<T>.firstSuccess(policy: FanOut, function: (T) -> R): R =
    if (this is Collection) policy.firstSuccess<T, R, Exception>(this, function)
    else policy.firstSuccess<T, R, Exception>(iterator(), function)

/**
 * Applies [function] to each element concurrently under [policy], and returns the results in input order. Unlike the standard library's
 * `map`, this is a terminal operation. Blocks until all tasks have finished; the first failure cancels the rest.
 *
 * The sequence is iterated once. The run's threads take turns reading it as they become available.
 *
 * @throws Exception the first exception thrown by [function], not wrapped
 */
public fun <T : Any, R> Sequence<T>.map(policy: FanOut, function: (T) -> R): List<R> = asIterable().map(policy, function)

/** Like [Iterable.forEach], for a sequence. Memory use does not grow with its length. */
public fun <T : Any> Sequence<T>.forEach(policy: FanOut, action: (T) -> Unit): Unit = asIterable().forEach(policy, action)

/** Like [Iterable.outcomes], for a sequence. */
public fun <T : Any, R> Sequence<T>.outcomes(policy: FanOut, function: (T) -> R): List<Outcome<R>> = asIterable().outcomes(policy, function)

/** Like [Iterable.firstSuccess], for a sequence, which may be infinite if [policy] has a concurrency limit. */
public fun <T : Any, R> Sequence<T>.firstSuccess(policy: FanOut, function: (T) -> R): R = asIterable().firstSuccess(policy, function)

/**
 * Applies [function] to each value concurrently under [policy], and returns the results under the same keys, in this map's order. Blocks
 * until all tasks have finished; the first failure cancels the rest.
 *
 * Like the policy's key and cost functions, [function] receives the value, not the entry. Use `entries.map(policy)` if it needs both.
 *
 * @throws Exception the first exception thrown by [function], not wrapped
 */
public fun <K : Any, T : Any, R> Map<out K, T>.mapValues(policy: FanOut, function: (T) -> R): Map<K, R> =
    policy.map<K, T, R, Exception>(this, function)

/** Like [Iterable.forEach], for the values of a map. */
public fun <K : Any, T : Any> Map<out K, T>.forEach(policy: FanOut, action: (T) -> Unit): Unit =
    policy.forEach<K, T, Exception>(this, action)

/** Like [Iterable.outcomes], for the values of a map. The outcomes keep their keys. */
public fun <K : Any, T : Any, R> Map<out K, T>.outcomes(policy: FanOut, function: (T) -> R): Map<K, Outcome<R>> =
    policy.outcomes<K, T, R>(this, function)

/** Like [Iterable.firstSuccess], for the values of a map. Returns the result with its key. */
public fun <K : Any, T : Any, R> Map<out K, T>.firstSuccess(policy: FanOut, function: (T) -> R): Map.Entry<K, R> =
    policy.firstSuccess<K, T, R, Exception>(this, function)

/**
 * Runs [block] as a single task with the retries, timeouts, permits and other options of [policy], and waits for its result.
 *
 * @throws Exception the exception thrown by [block], once it is no longer retried
 */
public fun <R> call(policy: FanOut, block: () -> R): R = policy.call<R, Exception>(block)

/** Runs [block] on the calling thread with [context] as the current context; for example, a task's context on a coroutine dispatcher. */
public fun <R> call(context: Context, block: () -> R): R = context.call<R, Exception>(block)

// The next two functions are inline because overload protection estimates durations by the class of the block. With one adapter class
// for all call sites, short and long calls would share an estimate.

/** Waits for [permits], and holds them while [block] runs on the calling thread. See [Permits.call] for the exceptions. */
public inline fun <R> call(permits: Permits, crossinline block: () -> R): R = permits.call<R, Exception> { block() }

/** Waits until [rate] allows a call, then runs [block] on the calling thread. See [Rate.call] for the exceptions. */
public inline fun <R> call(rate: Rate, crossinline block: () -> R): R = rate.call<R, Exception> { block() }

/** Runs [block] on the calling thread, and retries it there according to [retry]. See [Retry.call] for the exceptions. */
public fun <R> call(retry: Retry, block: () -> R): R = retry.call<R, Exception>(block)

/**
 * Runs [block] on the calling thread with a [Scope] that forks tasks under [policy], and returns the block's result. Blocks until all forks
 * have finished; the first failure cancels the rest.
 *
 *     val reply = scope(FanOut.unlimited()) {
 *         val user = fork { findUser(id) }
 *         val order = fork { fetchOrder(id) }
 *         join()
 *         Reply(user.get(), order.get())
 *     }
 *
 * @throws Exception the exception thrown by [block], or the first failure of a fork unless the block caught it from a join
 */
public fun <R> scope(policy: FanOut, block: Scope<Exception>.() -> R): R = policy.scope<R, Exception>(block)
