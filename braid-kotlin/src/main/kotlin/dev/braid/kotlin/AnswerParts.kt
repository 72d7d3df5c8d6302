package dev.braid.kotlin

import dev.braid.FanOut
import dev.braid.Parts

/** The receiver of a [parts] block, which fetches the parts of one response concurrently. See [Parts] for details. */
public class AnswerParts internal constructor(@PublishedApi internal val parts: Parts) {

    // These functions are inline because a rate limit tells parts apart by the class of their function.

    /** Starts a required part. If it fails, the whole call fails. */
    public inline fun <R> required(name: String, crossinline call: () -> R): Parts.Required<R> =
        parts.required<R, Exception>(name) { call() }

    /** Starts a required part, whose [policy] overrides or adds to that of the whole call. */
    public inline fun <R> required(name: String, policy: FanOut, crossinline call: () -> R): Parts.Required<R> =
        parts.required<R, Exception>(name, policy) { call() }

    /** Starts an optional part, which is allowed to fail or time out. */
    public inline fun <R> optional(name: String, crossinline call: () -> R): Parts.Optional<R> = parts.optional(name) { call() }

    /** Starts an optional part, whose [policy] overrides or adds to that of the whole call. */
    public inline fun <R> optional(name: String, policy: FanOut, crossinline call: () -> R): Parts.Optional<R> =
        parts.optional(name, policy) { call() }

    /** Waits for all optional parts, and returns the names of the parts that failed or timed out. */
    public fun missing(): List<String> = parts.missing()
}

/** Waits for this part and returns its value, or null if it failed or timed out. As with `or`, a failure is still logged. */
@Suppress("UNCHECKED_CAST") // `or` only returns its argument
public fun <R : Any> Parts.Optional<R>.orNull(): R? = (this as Parts.Optional<R?>).or(null)

/**
 * Runs [block] on the calling thread and returns its result. The parts that it starts run concurrently under [policy], and this function
 * blocks until they have finished.
 *
 *     val page = parts(policy) {
 *         val product = required("product") { products.get(id) }
 *         val reviews = optional("reviews") { reviews.of(id) }
 *         Page(product.get(), reviews.or(listOf()), missing())
 *     }
 *
 * @throws Exception the exception thrown by [block], or the first failure of a required part
 */
public fun <R> parts(policy: FanOut, block: AnswerParts.() -> R): R = policy.parts<R, Exception> { AnswerParts(it).block() }
