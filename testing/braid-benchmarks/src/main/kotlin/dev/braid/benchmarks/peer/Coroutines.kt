package dev.braid.benchmarks.peer

import java.util.concurrent.Executor
import java.util.function.Function
import kotlinx.coroutines.CoroutineDispatcher
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.asCoroutineDispatcher
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.asFlow
import kotlinx.coroutines.flow.buffer
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking

/** Runs a coroutine for each task, in idiomatic Kotlin. */
object Coroutines {

    /** Runs the tasks on the default dispatcher, which is meant for CPU-bound work. */
    @JvmStatic
    fun computing(tasks: List<Int>, body: Function<Int, Int>): List<Int> = map(Dispatchers.Default, tasks, body)

    /** Runs the tasks on threads that may block. */
    @JvmStatic
    fun on(threads: Executor, tasks: List<Int>, body: Function<Int, Int>): List<Int> =
        map(threads.asCoroutineDispatcher(), tasks, body)

    /** Adds one to each task after a `delay`, which does not block a thread. */
    @JvmStatic
    fun delaying(tasks: List<Int>, millis: Long): List<Int> = runBlocking(Dispatchers.Default) {
        tasks.map { async { delay(millis); it + 1 } }.awaitAll()
    }

    /** Runs the tasks on the default dispatcher, as an ordered flow of deferred results. */
    @JvmStatic
    fun flowComputing(tasks: List<Int>, limit: Int, body: Function<Int, Int>): List<Int> =
        flow(Dispatchers.Default, tasks, limit, body)

    /** Like [flowComputing], but on threads that may block. */
    @JvmStatic
    fun flowOn(threads: Executor, tasks: List<Int>, limit: Int, body: Function<Int, Int>): List<Int> =
        flow(threads.asCoroutineDispatcher(), tasks, limit, body)

    // The buffer holds all but two of the running tasks: one is being awaited, and one is waiting to enter the buffer.
    private fun flow(dispatcher: CoroutineDispatcher, tasks: List<Int>, limit: Int, body: Function<Int, Int>): List<Int> =
        runBlocking(dispatcher) {
            tasks.asFlow().map { async { body.apply(it) } }.buffer(limit - 2).map { it.await() }.toList()
        }

    private fun map(dispatcher: CoroutineDispatcher, tasks: List<Int>, body: Function<Int, Int>): List<Int> =
        runBlocking(dispatcher) { tasks.map { async { body.apply(it) } }.awaitAll() }
}
