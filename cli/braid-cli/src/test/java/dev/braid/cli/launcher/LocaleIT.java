package dev.braid.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command in a Turkish locale, which has translated error messages, a decimal comma, a dotless i, and a non-UTF-8 encoding. */
@Tag("slow")
class LocaleIT {

    private static final String NO_SUCH_FILE = "Böyle bir dosya ya da dizin yok";

    @TempDir
    private static Path directory = Path.of("");

    @BeforeAll
    static void compileLocale() throws Exception {
        new Shell(directory).run("localedef -i tr_TR -f ISO-8859-9 ./tr_TR.ISO-8859-9");

        assumeTrue(inTurkish("cat missing 2>&1 | iconv -f ISO-8859-9 -t UTF-8").out().contains(NO_SUCH_FILE),
                "needs the C library's locale sources and translations (Debian: locales)");
    }

    @Test
    void a_translated_error_message_keeps_its_accents() throws Exception {
        assumeTrue(Shell.launcher().toString().matches("\\p{ASCII}*"), "in other paths, the launcher switches to a UTF-8 locale");

        assertThat(inTurkish("braid run -a missing echo").err()).isEqualTo("braid run: missing: cannot be read: " + NO_SUCH_FILE + "\n");
    }

    @Test
    void a_broken_pipe_is_recognized_despite_translated_error_messages() throws Exception {
        assertThat(inTurkish("braid run --line-buffer yes ::: a | head -1; echo ${PIPESTATUS[0]}")).isEqualTo(new Result(0, "a\n141\n", ""));
    }

    @Test
    void JSON_output_and_the_job_log_are_not_localized() throws Exception {
        assertThat(inTurkish("braid run --jsonl --joblog log false ::: a; cat log").out())
                .contains("\"outcome\":\"failed\"")
                .containsPattern("\n1\t:\t\\d+\\.\\d{3}\t *\\d+\\.\\d{3}\t")
                .doesNotContainPattern("\\d,\\d");
    }

    private static Result inTurkish(String script) throws IOException, InterruptedException {
        // Hide bash's warning that it cannot load the locale. Bash started without LOCPATH, but its child processes inherit it.
        return new Shell(directory).run("{ export LOCPATH=$PWD LANGUAGE= LC_ALL=tr_TR.ISO-8859-9; } 2>/dev/null; " + script);
    }
}
