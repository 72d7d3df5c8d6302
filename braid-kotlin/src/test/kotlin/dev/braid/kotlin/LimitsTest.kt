package dev.braid.kotlin

import dev.braid.Context
import dev.braid.FanOut
import dev.braid.Outcome
import dev.braid.Permits
import dev.braid.QueueFullException
import dev.braid.Retry
import dev.braid.pipeline.Pipeline
import dev.braid.test.VirtualTime
import dev.braid.test.junit.VirtualTimeTest
import java.time.Duration.ofSeconds
import kotlin.time.Duration.Companion.days
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** Costs, combined limits, settling and load shedding, as Kotlin code uses them. */
class LimitsTest {

    private class Prompt(val tokens: Long)

    private val one = FanOut.limit(1)
    private val daily = slidingWindowRateOf(1_000, 1.days).weighing(Prompt::tokens)

    @Test
    fun a_reference_to_withPermits_or_withRate_accepts_a_single_limit() {
        val withPermits: (FanOut, Permits) -> FanOut = FanOut::withPermits

        val policy = daily.let(withPermits(one, Permits.of(1))::withRate)

        assertThat(policy).hasToString(one.withPermits(Permits.of(1)).withRate(daily).toString())
    }

    @Test
    fun a_cost_function_receives_the_element_in_every_form() {
        val memory = Permits.of(100).weighing<Prompt> { it.tokens }
        val policy = one.withPermits(Permits.of(1), memory)
        val held = { _: Prompt ->
            runBlocking {
                yield()
                memory.inUse()
            }
        }

        assertThat(listOf(Prompt(3)).map(policy, held)).containsExactly(3)
        assertThat(sequenceOf(Prompt(4)).map(policy, held)).containsExactly(4)
        assertThat(mapOf("key" to Prompt(5)).mapValues(policy, held)).containsEntry("key", 5)
        assertThat(scope(policy) { fork(Prompt(6), held).also { join() }.get() }).isEqualTo(6)
    }

    @Test
    fun a_call_without_an_element_takes_a_constant_cost() {
        val memory = Permits.of(100).weighing<Any> { 7 }

        assertThat(call(memory) { memory.inUse() }).isEqualTo(7)
        assertThat(call(one.withPermits(memory)) { memory.inUse() }).isEqualTo(7)
    }

    @Test
    fun call_sites_have_distinct_classes_for_the_overload_estimates() {
        val sites = mutableSetOf<Class<*>>()
        val record = { block: Any -> 0L.also { sites += block.javaClass } }
        val permits = Permits.of(1).weighing(record)
        val rate = daily.weighing(record)

        call(permits) { "short" }
        call(permits) { "long" }
        call(rate) { "short" }
        call(rate) { "long" }

        assertThat(sites).hasSize(4)
    }

    @VirtualTimeTest
    fun a_task_waits_for_all_of_its_rates() {
        val policy = one.withRate(rateOf(1, 1.seconds), daily)

        val starts = List(3) { Prompt(500) }.map(policy) { VirtualTime.elapsed().seconds }

        assertThat(starts).containsExactly(0, 1, 1.days.inWholeSeconds)
    }

    @VirtualTimeTest
    fun a_pause_delays_the_next_call() {
        val rate = rateOf(100, 1.seconds)

        rate.pause(30.seconds)

        assertThat(call(rate) { VirtualTime.elapsed() }).isEqualTo(ofSeconds(30))
    }

    @VirtualTimeTest
    fun a_quota_that_is_used_up_delays_the_next_call_until_its_reset() {
        val rate = rateOf(100, 1.seconds)

        call(rate) { rate.remaining(0, 30.seconds) }

        assertThat(call(rate) { VirtualTime.elapsed() }).isEqualTo(ofSeconds(30))
    }

    @VirtualTimeTest
    fun waiting_parts_get_the_full_throughput_of_a_rate_that_an_independent_part_has_used() {
        val paced = FanOut.unlimited().withRate(slidingWindowRateOf(3, 12.seconds))
        parts(paced) { required("independent") {}.get() }
        Context.sleep(ofSeconds(12))

        (1..12).forEach(FanOut.unlimited()) {
            parts(FanOut.unlimited()) { required("dependent", paced) { required("user") { Context.sleep(ofSeconds(2)) }.get() }.get() }
        }

        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(12 + 36 + 2))
    }

    @Test
    fun a_retry_repeats_a_block_on_the_calling_thread() {
        val threads = mutableListOf<Thread>()

        call(Retry.times(1)) { check(threads.add(Thread.currentThread()) && threads.size == 2) }

        assertThat(threads).containsExactly(Thread.currentThread(), Thread.currentThread())
    }

    @VirtualTimeTest
    fun a_full_queue_rejects_a_task() {
        val policy = FanOut.unlimited().withPermits(Permits.of(1).withMaxWaiting(1))

        val outcomes = listOf(1, 2, 3).outcomes(policy) { Context.sleep(ofSeconds(1)) }

        assertThat(outcomes.filterIsInstance<Outcome.Failure<*>>().single().exception).isInstanceOf(QueueFullException::class.java)
    }

    @Test
    fun a_batch_has_a_weight_and_a_count() {
        assertThat(Pipeline.of(1L, 1L, 1L, 9L).batchByWeight(9, 2) { it }.toList()).containsExactly(listOf(1, 1), listOf(1), listOf(9))
    }

    @Test
    fun a_coroutine_settles_after_a_suspension() = runTwoPrompts {
        yield()
        daily.settle(withContext(Dispatchers.IO) { 100L })
    }

    @Test
    fun a_coroutine_settles_on_another_dispatcher_in_the_context_of_its_task() = runTwoPrompts {
        val task = Context.current()
        withContext(Dispatchers.IO) { call(task) { daily.settle(100) } }
    }

    @Test
    fun settling_on_another_dispatcher_without_the_context_fails() {
        assertThatThrownBy { runTwoPrompts { withContext(Dispatchers.IO) { daily.settle(100) } } }
            .isInstanceOf(IllegalStateException::class.java)
            .hasMessageStartingWith("Rate.settle(100)")
    }

    /** Blocks for a day unless [task] gets a refund for the first prompt. */
    private fun runTwoPrompts(task: suspend () -> Unit) = List(2) { Prompt(900) }.forEach(one.withRate(daily)) { runBlocking { task() } }
}
