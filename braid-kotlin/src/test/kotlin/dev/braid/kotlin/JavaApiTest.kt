package dev.braid.kotlin

import dev.braid.CancelledException
import dev.braid.Context
import dev.braid.DeadlineExceededException
import dev.braid.FanOut
import dev.braid.Outcome
import dev.braid.Retry
import dev.braid.pipeline.Pipeline
import dev.braid.test.VirtualTime
import dev.braid.test.junit.VirtualTimeTest
import java.io.IOException
import java.time.Duration.ofHours
import java.time.Duration.ofSeconds
import java.util.concurrent.ConcurrentLinkedQueue
import java.util.concurrent.CountDownLatch
import kotlin.time.Duration.Companion.seconds
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** Tests overload resolution, type inference and nullability for Java methods that have no Kotlin extension. */
class JavaApiTest {

    private val policy: FanOut = FanOut.limit(3)
    private val numbers: Pipeline<Int> = Pipeline.of(1, 2, 3)
    private val stored = ConcurrentLinkedQueue<Int>()

    @Test
    fun callUnchecked_returns_the_result_of_its_block_which_may_be_null() {
        // Kotlin cannot infer the exception type.
        val doubled: List<Int> = Context.callUnchecked<_, Exception> { listOf(1, 2).map(policy) { it * 2 } }
        val missing: Int? = Context.callUnchecked<_, Exception> { call(policy) { "one".toIntOrNull() } }

        assertThat(doubled).containsExactly(2, 4)
        assertThat(missing).isNull()
    }

    @Test
    fun runUnchecked_throws_CancelledException_and_restores_the_interrupt() {
        Thread.currentThread().interrupt()

        val result = runCatching { Context.runUnchecked<Exception> { numbers.forEach { CountDownLatch(1).await() } } }

        assertThat(Thread.interrupted()).isTrue()
        assertThat(result.exceptionOrNull()).isInstanceOf(CancelledException::class.java)
    }

    @Test
    fun keyed_input_gives_nullable_results_by_element() {
        val parsed: Map<String, Int?> = FanOut.keyed(listOf("2", "one", "2")).mapValues(policy) { it.toIntOrNull() }

        assertThat(parsed.toList()).containsExactly("2" to 2, "one" to null)
    }

    @Test
    fun orElseGet_replaces_a_failure() {
        val outcomes = FanOut.keyed(listOf("2", "one")).outcomes(policy) { it.toInt() }

        val parsed: Map<String, Int> = outcomes.mapValues { (text, outcome) -> outcome.orElseGet { -text.length } }

        assertThat(parsed).isEqualTo(mapOf("2" to 2, "one" to -3))
    }

    @Test
    fun orElseGet_allows_a_null_result_and_a_null_fallback_if_the_result_type_is_nullable() {
        val outcomes: List<Outcome<String?>> = listOf(1, 2).outcomes(policy) { if (it == 1) null else throw IOException("disk on fire") }

        assertThat(outcomes.map { it.orElseGet { failure -> failure.message } }).containsExactly(null, "disk on fire")
        assertThat(outcomes.map { it.orElseGet { null } }).containsExactly(null, null)
    }

    @VirtualTimeTest
    fun forEach_is_concurrent_only_with_a_policy() {
        numbers.forEach(policy) { Context.sleep(ofSeconds(1)) }
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(1))

        numbers.forEach { Context.sleep(ofSeconds(1)) }
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(1 + 3))
    }

    @Test
    fun forEach_does_not_retry_a_lambda_whose_last_expression_is_null() {
        numbers.forEach(policy.withRetry(Retry.times(3))) { storeAndReturnNull(it) }

        assertThat(stored).containsExactlyInAnyOrder(1, 2, 3)
    }

    @Test
    fun forEachOnCaller_runs_its_lambda_on_the_calling_thread() {
        val seen = mutableListOf<Pair<Int, Thread>>()

        numbers.parallel(policy) { it * 2 }.forEachOnCaller { seen += it to Thread.currentThread() }

        assertThat(seen).isEqualTo(listOf(2, 4, 6).map { it to Thread.currentThread() })
    }

    @Test
    fun the_sinks_accept_function_references() {
        numbers.forEach(stored::add)
        numbers.forEach(policy, stored::add)
        numbers.forEachOnCaller(stored::add)

        assertThat(stored).hasSize(9)
    }

    @VirtualTimeTest
    fun under_with_a_lambda_adds_options() {
        val pipeline = numbers.under(policy.withName("import")).under { it.withTimeout(2.seconds) }

        assertThatThrownBy { pipeline.forEach { Context.sleep(ofHours(1)) } }
            .isInstanceOf(DeadlineExceededException::class.java)
            .hasMessageContaining("import")
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(2))
    }

    @VirtualTimeTest
    fun under_with_a_policy_keeps_earlier_options() {
        val pipeline = numbers.under { it.withTimeout(ofSeconds(2)) }.under(policy)

        assertThatThrownBy { pipeline.forEach { Context.sleep(ofHours(1)) } }.isInstanceOf(DeadlineExceededException::class.java)
        assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(2))
    }

    private fun storeAndReturnNull(number: Int): String? {
        stored += number
        return null
    }
}
