package programs.quota

import dev.braid.*
import dev.braid.kotlin.*
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.*

val requests = rateOf(500, 1.minutes)
val tokens = rateOf(30_000, 1.minutes).burst(30_000).weighing<String> { it.length + 1_000L }
val model = FanOut.limit(32).withRate(requests, tokens)

fun main() {
    val answers = mapOf("a" to "Why?", "b" to "How?").mapValues(model) { prompt ->
        val answer = runBlocking { ask(prompt) }
        tokens.settle(answer.tokensUsed)
        answer.text
    }
    println(answers)
}

class Answer(val text: String, val tokensUsed: Long)

suspend fun ask(prompt: String) = withContext(Dispatchers.IO) { Answer("answer to $prompt", 40) }
