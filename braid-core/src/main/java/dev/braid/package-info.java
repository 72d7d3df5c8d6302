/**
 * Structured concurrency on virtual threads: runs tasks in parallel (fan-out) and gathers their results (fan-in).
 *
 * <pre>{@code
 * List<Page> pages = FanOut.limit(8).map(urls, this::fetch);
 * }</pre>
 *
 * <p>Start with {@link dev.braid.FanOut}, an immutable <em>policy</em> that describes how to run tasks. Its methods that run tasks, such as
 * {@code map} and {@code scope}, are called <em>forms</em>, and one call of a form is a <em>run</em>. The manual's
 * {@code docs/guarantees.md} has the full glossary and the guarantees. These conventions apply throughout the API:
 *
 * <ul>
 * <li>A <em>blocking</em> method returns only after all its tasks have finished. If the calling thread is interrupted, the method cancels
 *     its tasks, waits for them, and throws {@link java.lang.InterruptedException}. A <em>lazy</em> method runs nothing until you consume
 *     its result.
 * <li>In a <em>fail-fast</em> method, the first failure cancels the other tasks and is rethrown. Methods that return
 *     {@linkplain dev.braid.Outcome outcomes} report task failures as values instead.
 * <li>When a run is <em>cancelled</em>, it starts no more tasks. Each running task has its {@link dev.braid.Context} cancelled, and is
 *     interrupted repeatedly until it finishes, except inside a {@linkplain dev.braid.Context#shielded() shield}.
 * <li>The concurrency limit gives each run a number of <em>slots</em>, and its {@linkplain dev.braid.FanOut#withWindow window} bounds how
 *     many results or elements it buffers. {@link dev.braid.Permits} and {@link dev.braid.Rate} are limits that runs can share.
 * </ul>
 */
@NullMarked
package dev.braid;

import org.jspecify.annotations.NullMarked;
