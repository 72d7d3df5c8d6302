package dev.braid.kotlin

import dev.braid.FanOut
import dev.braid.Retry
import dev.braid.TaskTimeoutException
import dev.braid.test.VirtualTime
import dev.braid.test.junit.VirtualTimeTest
import java.time.Duration.ofSeconds
import kotlin.time.Duration.Companion.seconds
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy

/** `discardingLateResults()`, as Kotlin code uses it. */
class LateResultsTest {

    private val discarded = mutableListOf<String>()
    private val downloads = FanOut.limit(1)
        .withTaskTimeout(1.seconds)
        .discardingLateResults()
        .handlingDiscarded(String::class.java) { discarded += it }

    private fun halfOf(name: String): String {
        VirtualTime.spend(ofSeconds(2))
        return "half of $name"
    }

    @VirtualTimeTest(schedules = 1)
    fun a_late_attempt_is_discarded_and_retried() {
        var attempts = 0

        val files = listOf("a").map(downloads.withRetry(Retry.times(1).onTimeout())) { if (++attempts == 1) halfOf(it) else it }

        assertThat(files).containsExactly("a")
        assertThat(discarded).containsExactly("half of a")
    }

    @VirtualTimeTest(schedules = 1)
    fun a_late_fork_fails_its_scope() {
        assertThatThrownBy { scope(downloads) { fork("b", ::halfOf).also { join() } } }.isInstanceOf(TaskTimeoutException::class.java)
        assertThat(discarded).containsExactly("half of b")
    }
}
