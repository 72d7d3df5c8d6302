package dev.braid.kotlin

import dev.braid.Context
import dev.braid.DeadlineExceededException
import dev.braid.FanOut
import dev.braid.Retry
import dev.braid.TaskTimeoutException
import dev.braid.test.VirtualTime
import dev.braid.test.junit.VirtualTimeTest
import java.io.IOException
import java.time.Duration.ofHours
import java.time.Duration.ofMillis
import java.util.concurrent.atomic.AtomicInteger
import kotlin.time.Duration.Companion.milliseconds
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy

class DurationsTest {

    private val any: FanOut = FanOut.unlimited()

    @VirtualTimeTest
    fun a_call_has_a_timeout() {
        assertThatThrownBy { call(any.withTimeout(800.milliseconds)) { Context.sleep(ofHours(1)) } }
            .isInstanceOf(DeadlineExceededException::class.java)

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(800))
    }

    @VirtualTimeTest
    fun an_attempt_has_a_timeout() {
        assertThatThrownBy { call(any.withTaskTimeout(800.milliseconds)) { Context.sleep(ofHours(1)) } }
            .isInstanceOf(TaskTimeoutException::class.java)

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(800))
    }

    @VirtualTimeTest
    fun a_slow_attempt_gets_another_one_beside_it() {
        val attempts = AtomicInteger()

        call(any.withHedge(50.milliseconds)) { if (attempts.incrementAndGet() == 1) Context.sleep(ofHours(1)) }

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(50))
    }

    @VirtualTimeTest
    fun the_delay_before_a_retry_stays_the_same_without_a_factor() {
        assertThatThrownBy { call(any.withRetry(Retry.times(2).backoff(10.milliseconds))) { throw IOException() } }
            .isInstanceOf(IOException::class.java)

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(10 + 10))
    }

    @VirtualTimeTest
    fun the_delay_before_a_retry_grows_by_the_factor() {
        assertThatThrownBy { call(any.withRetry(Retry.times(2).backoff(10.milliseconds, 3.0))) { throw IOException() } }
            .isInstanceOf(IOException::class.java)

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(10 + 30))
    }

    @VirtualTimeTest
    fun a_backoff_is_capped() {
        val retry = Retry.times(3).backoff(10.milliseconds, 3.0, max = 40.milliseconds)

        assertThatThrownBy { call(any.withRetry(retry)) { throw IOException() } }.isInstanceOf(IOException::class.java)

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(10 + 30 + 40))
    }

    @VirtualTimeTest
    fun a_margin_shortens_the_enclosing_deadline() {
        val remaining = call(any.withTimeout(800.milliseconds)) { call(any.withMargin(50.milliseconds)) { Context.current().remaining() } }

        assertThat(remaining).contains(ofMillis(750))
    }

    @VirtualTimeTest
    fun a_rate_spaces_calls_evenly() {
        val rate = rateOf(2, 100.milliseconds)

        assertThat(List(3) { call(rate) { VirtualTime.elapsed().toMillis() } }).containsExactly(0, 50, 100)
    }

    @VirtualTimeTest
    fun a_sliding_window_allows_its_calls_at_once() {
        val rate = slidingWindowRateOf(2, 100.milliseconds)

        assertThat(List(3) { call(rate) { VirtualTime.elapsed().toMillis() } }).containsExactly(0, 0, 100)
    }
}
