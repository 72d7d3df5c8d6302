package dev.braid.kotlin

import dev.braid.architecture.PublicApi
import kotlin.io.path.readBytes
import kotlinx.validation.api.dump
import kotlinx.validation.api.filterOutNonPublic
import kotlinx.validation.api.loadApiFromJvmClasses
import org.junit.jupiter.api.Test

/**
 * Guards this module's public API against accidental changes.
 *
 * Java reflection sees `internal` declarations as public, so this test uses Kotlin's binary compatibility validator. The validator omits
 * them, but keeps the `$default` bridges and `@PublishedApi` members that compiled user code calls.
 */
class PublicApiTest {

    @Test
    fun public_types_and_members_match_the_stored_list() {
        val classFiles = PublicApi.classFiles(AnswerParts::class.java).asSequence().map { it.readBytes().inputStream() }

        val lines = classFiles.loadApiFromJvmClasses().filterOutNonPublic().dump(StringBuilder()).trim().split("\n\n").flatMap(::describe)

        PublicApi.assertListed("public-api.txt", lines)
    }

    /** Adds the class name to each member's line, so that a diff shows which class a function was added to or removed from. */
    private fun describe(classDump: String): List<String> {
        val header = classDump.substringBefore(" {")
        val className = header.substringAfter("class ").substringBefore(" ")
        return listOf(header) + classDump.lines().filter { it.startsWith("\t") }.map { "    $className: ${it.trim()}" }
    }
}
