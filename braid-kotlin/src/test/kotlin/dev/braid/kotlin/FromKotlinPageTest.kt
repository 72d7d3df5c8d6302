package dev.braid.kotlin

import java.io.ByteArrayOutputStream
import java.io.File
import java.io.PrintStream
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.MethodSource

/** The programs on docs/migrating/kotlin.md are those in the folder `programs`, without their packages, and print what the page says. */
class FromKotlinPageTest {

    class Program(val code: String, val printed: String) {

        override fun toString(): String = code.lineSequence().last { it.contains("fun ") } + " …"
    }

    @ParameterizedTest
    @MethodSource("programsOnThePage")
    fun a_program_is_compiled_and_prints_what_the_page_says(program: Program) {
        val type = compiled[program.code]

        assertThat(type).`as`("the class of this program:\n" + program.code).isNotNull()
        assertThat(printedBy(type!!)).isEqualToNormalizingNewlines(program.printed)
    }

    @Test
    fun all_compiled_programs_are_on_the_page() {
        assertThat(programsOnThePage().map { it.code }).containsExactlyInAnyOrderElementsOf(compiled.keys)
    }

    companion object {

        /** The names of the compiled classes by the code that the page shows. */
        private val compiled: Map<String, String> = File("src/test/kotlin/programs").walk().filter { it.isFile }.associate {
            val (packageLine, code) = it.readText().split("\n\n", limit = 2)
            code to "${packageLine.removePrefix("package ")}.${it.nameWithoutExtension}Kt"
        }

        /** Each program with the next text on the page. */
        @JvmStatic
        fun programsOnThePage(): List<Program> {
            val page = File("../docs/migrating/kotlin.md").readText()
            return Regex("```kotlin\n(.*?)```", RegexOption.DOT_MATCHES_ALL).findAll(page)
                .filter { it.groupValues[1].contains("fun main(") }
                .map { Program(it.groupValues[1], page.substring(it.range.last).substringAfter("```text\n").substringBefore("```")) }
                .toList()
        }

        private fun printedBy(type: String): String {
            val printed = ByteArrayOutputStream()
            val before = System.out
            System.setOut(PrintStream(printed, true))
            try {
                Class.forName(type).getMethod("main", Array<String>::class.java).invoke(null, emptyArray<String>())
            } finally {
                System.setOut(before)
            }
            return printed.toString()
        }
    }
}
