package dev.braid.kotlin

import dev.braid.FanOut
import java.io.IOException
import java.util.concurrent.CountDownLatch
import java.util.concurrent.atomic.AtomicBoolean
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.runInterruptible
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test

/** A cancel passes between coroutines and Braid as docs/migrating/kotlin.md says. */
class CoroutinesTest {

    @Test
    fun a_cancelled_coroutine_cancels_its_tasks_and_waits_for_them() {
        val started = CompletableDeferred<Unit>()
        val ended = AtomicBoolean()

        runBlocking {
            val job = launch {
                runInterruptible(Dispatchers.IO) {
                    listOf(1).forEach(FanOut.unlimited()) {
                        started.complete(Unit)
                        try {
                            CountDownLatch(1).await()
                        } catch (e: InterruptedException) {
                            ended.set(true)
                        }
                    }
                }
            }
            started.await()
            job.cancelAndJoin()
        }

        assertThat(ended).isTrue()
    }

    @Test
    fun a_cancelled_task_cancels_the_coroutine_that_it_runs() {
        val waiting = CountDownLatch(1)
        val ended = AtomicBoolean()

        assertThatThrownBy {
            listOf("waits", "fails").forEach(FanOut.unlimited()) {
                if (it == "fails") {
                    waiting.await()
                    throw IOException("no such page")
                }
                runBlocking {
                    try {
                        waiting.countDown()
                        awaitCancellation()
                    } catch (e: CancellationException) {
                        ended.set(true)
                        throw e
                    }
                }
            }
        }.isInstanceOf(IOException::class.java)

        assertThat(ended).isTrue()
    }
}
