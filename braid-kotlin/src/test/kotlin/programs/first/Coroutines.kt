package programs.first.coroutines

import kotlinx.coroutines.*
import kotlinx.coroutines.selects.*

suspend fun main() = coroutineScope {
    val results = listOf("slow", "fast")
        .map { async { ask(it) } }
    val first = select {
        results.forEach { it.onAwait { text -> text } }
    }
    println(first)
    coroutineContext.cancelChildren()
}

suspend fun ask(mirror: String): String {
    if (mirror == "slow") {
        delay(10_000)
    }
    return "answer of $mirror"
}
