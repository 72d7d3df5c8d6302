package dev.braid.kotlin

import dev.braid.FanOut
import dev.braid.Outcome
import dev.braid.Permits
import dev.braid.Retry
import dev.braid.channel.Case.receive
import dev.braid.channel.Channel
import dev.braid.channel.Select.select
import dev.braid.pipeline.Pipeline
import java.io.IOException
import java.util.concurrent.CountDownLatch
import java.util.concurrent.atomic.AtomicInteger
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource

class FormsTest {

    private val any: FanOut = FanOut.unlimited()

    /** Where elements come from. */
    enum class Elements(val of: (Int) -> Iterable<Int>) {
        COLLECTION({ (1..it).toList() }),
        RANGE({ 1..it }),
        LAZY({ count -> generateSequence(1) { it + 1 }.take(count).asIterable() }),
    }

    /** All forms that throw a failure, with a policy and a function for their only task. */
    enum class Form(val run: (FanOut, () -> Int) -> Any?) {
        MAP({ policy, function -> listOf(1).map(policy) { function() } }),
        MAP_LAZY({ policy, function -> (1..1).map(policy) { function() } }),
        FOR_EACH({ policy, function -> listOf(1).forEach(policy) { function() } }),
        FOR_EACH_LAZY({ policy, function -> (1..1).forEach(policy) { function() } }),
        FIRST_SUCCESS({ policy, function -> listOf(1).firstSuccess(policy) { function() } }),
        FIRST_SUCCESS_LAZY({ policy, function -> (1..1).firstSuccess(policy) { function() } }),
        MAP_SEQUENCE({ policy, function -> sequenceOf(1).map(policy) { function() } }),
        FOR_EACH_SEQUENCE({ policy, function -> sequenceOf(1).forEach(policy) { function() } }),
        FIRST_SUCCESS_SEQUENCE({ policy, function -> sequenceOf(1).firstSuccess(policy) { function() } }),
        MAP_VALUES({ policy, function -> mapOf("one" to 1).mapValues(policy) { function() } }),
        FOR_EACH_VALUE({ policy, function -> mapOf("one" to 1).forEach(policy) { function() } }),
        FIRST_SUCCESS_VALUE({ policy, function -> mapOf("one" to 1).firstSuccess(policy) { function() } }),
        CALL({ policy, function -> call(policy, function) }),
        SCOPE({ policy, function -> scope(policy) { fork { function() } } }),
        PARTS({ policy, function -> parts(policy) { required("only") { function() } } }),
    }

    @ParameterizedTest
    @EnumSource
    fun P2_the_first_failure_is_thrown_as_it_is(form: Form) {
        val failure = IOException("disk on fire")

        assertThatThrownBy { form.run(any) { throw failure } }.isSameAs(failure)
    }

    @ParameterizedTest
    @EnumSource
    fun a_task_runs_under_the_policy(form: Form) {
        val attempts = AtomicInteger()

        form.run(any.withRetry(Retry.times(1))) {
            if (attempts.incrementAndGet() == 1) throw IOException("connection refused") else 45
        }

        assertThat(attempts).hasValue(2)
    }

    @Test
    fun an_endless_iterable_is_read_as_threads_become_free() {
        val endless = generateSequence(1) { it + 1 }.asIterable()
        val failure = IOException("disk on fire")

        assertThatThrownBy { endless.map(FanOut.limit(2)) { if (it == 3) throw failure } }.isSameAs(failure)
        assertThatThrownBy { endless.forEach(FanOut.limit(2)) { if (it == 3) throw failure } }.isSameAs(failure)
        assertThat(endless.firstSuccess(FanOut.limit(1)) { it }).isEqualTo(1)
    }

    @ParameterizedTest
    @EnumSource
    fun P7_map_returns_the_results_in_order(elements: Elements) {
        val second = CountDownLatch(1)

        val squares = elements.of(3).map(any) {
            if (it == 1) second.await()
            if (it == 2) second.countDown()
            it * it
        }

        assertThat(squares).containsExactly(1, 4, 9)
    }

    @ParameterizedTest
    @EnumSource
    fun for_each_runs_the_action_on_each_element(elements: Elements) {
        val sum = AtomicInteger()

        elements.of(4).forEach(any) { sum.addAndGet(it) }

        assertThat(sum).hasValue(10)
    }

    @ParameterizedTest
    @EnumSource
    fun P7_outcomes_has_results_and_failures_in_order(elements: Elements) {
        val failure = IOException("no such page")

        val outcomes = elements.of(3).outcomes(any) { if (it == 2) throw failure else it * it }

        assertThat(outcomes).containsExactly(Outcome.Success(1, 1), Outcome.Failure(failure, 1), Outcome.Success(9, 1))
    }

    @ParameterizedTest
    @EnumSource
    fun first_success_leaves_out_failures_and_cancels_the_rest(elements: Elements) {
        val result = elements.of(3).firstSuccess(any) {
            when (it) {
                1 -> throw IOException("connection refused")
                2 -> "result of $it"
                else -> CountDownLatch(1).await() // until it is cancelled
            }
        }

        assertThat(result).isEqualTo("result of 2")
    }

    @Test
    fun P7_a_sequence_is_iterated_once_and_its_results_are_in_order() {
        assertThat(sequence { yieldAll(1..3) }.constrainOnce().map(any) { it * it }).containsExactly(1, 4, 9)
        assertThat(sequenceOf(2, 3).constrainOnce().outcomes(any) { it * it }).containsExactly(Outcome.Success(4, 1), Outcome.Success(9, 1))
    }

    @Test
    fun an_infinite_sequence_is_read_lazily() {
        assertThat(generateSequence(1) { it + 1 }.firstSuccess(FanOut.limit(1)) { if (it < 3) throw IOException() else it }).isEqualTo(3)
    }

    @Test
    fun P7_the_results_of_a_map_keep_their_keys() {
        val numbers = mapOf("two" to 2, "one" to 1)
        val failure = IOException("odd")
        val half = { number: Int -> if (number == 1) throw failure else number / 2 }

        assertThat(numbers.mapValues(any) { it.takeIf { it > 1 } }.toList()).containsExactly("two" to 2, "one" to null)
        assertThat(numbers.outcomes(any, half)).isEqualTo(mapOf("two" to Outcome.Success(1, 1), "one" to Outcome.Failure<Int>(failure, 1)))
        assertThat(numbers.firstSuccess(any, half).toPair()).isEqualTo("two" to 1)
    }

    @Test
    fun a_call_holds_a_permit_while_its_block_runs() {
        val database = Permits.of(2)

        assertThat(call(database) { database.inUse() }).isEqualTo(1)
        assertThat(database.inUse()).isZero()
    }

    @Test
    fun a_function_may_return_null() {
        val names: List<String?> = listOf(1, 2).map(any) { if (it == 1) null else "Ada" }

        assertThat(names).containsExactly(null, "Ada")
    }

    @Test
    fun the_block_of_a_scope_combines_its_forks() {
        val text = scope(any) {
            val name = fork { "Ada" }
            val count = fork(3) { it * 2 }
            join()
            "${name.get()} ordered ${count.get()}"
        }

        assertThat(text).isEqualTo("Ada ordered 6")
    }

    @Test
    fun a_result_has_required_and_optional_parts() {
        val text = parts(any) {
            val name = required("name") { "Ada" }
            val stars = optional<Int>("stars") { throw IOException("HTTP 500") }
            "${name.get()} has ${stars.or(0)} or ${stars.orNull()}, without ${missing()}"
        }

        assertThat(text).isEqualTo("Ada has 0 or null, without [stars]")
    }

    @Test
    fun a_part_can_have_its_own_policy() {
        val retrying = any.withRetry(Retry.times(1))
        val calls = AtomicInteger()
        val flaky = { if (calls.incrementAndGet() % 2 == 1) throw IOException("HTTP 500") else "ok" }

        val text = parts(any) { required("name", retrying, flaky).get() + optional("stars", retrying, flaky).orNull() }

        assertThat(text).isEqualTo("okok")
    }

    @Test
    fun a_when_expression_covers_all_outcomes_without_an_else_branch() {
        val texts = listOf(1, 2).outcomes(any) { if (it == 2) throw IOException("connection refused") else 45 }.map {
            when (it) {
                is Outcome.Success -> "costs ${it.value}"
                is Outcome.Failure -> it.exception.message
                is Outcome.Cancelled -> "cancelled"
            }
        }

        assertThat(texts).containsExactly("costs 45", "connection refused")
    }

    @Test
    fun select_needs_no_type_arguments() {
        val letters = Channel.buffered<String>(1)
        val telegrams = Channel.rendezvous<String>()
        letters.send("hello")

        val first = select(receive(letters) { "letter: $it" }, receive(telegrams) { "telegram: $it" })

        assertThat(first).isEqualTo("letter: hello")
    }

    @Test
    fun pipeline_stages_need_no_type_arguments() {
        val rows = Pipeline.range(1, 4).parallelUnordered(any) { "row $it" }.filter { it != "row 2" }.toList()

        assertThat(rows).containsExactlyInAnyOrder("row 1", "row 3")
    }

    /** The page says so of the forms that have no function here. */
    @Test
    fun other_forms_take_their_type_arguments() {
        assertThat(any.quorum<_, _, Exception>(2, listOf(1, 2)) { it * it }).containsExactlyInAnyOrder(1, 4)
        assertThat(any.map<_, _, _, Exception>(mapOf("three" to 3)) { it * it }).isEqualTo(mapOf("three" to 9))
    }
}
