package dev.braid.view.internal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.jvm.ChildJvm;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a child process finds out about its standard error. */
@Tag("slow")
class ErrorTerminalTest {

    /** Checks standard error in an interrupted thread, as if there were no {@code /proc}, and writes the answer to the given file. */
    static final class WithoutProc {

        public static void main(String[] args) throws IOException {
            Thread.currentThread().interrupt();
            boolean isTerminal = ErrorTerminal.isTerminal(Path.of(args[0] + ".missing"));
            Files.writeString(Path.of(args[0]), "terminal=" + isTerminal + " interrupted=" + Thread.interrupted());
        }
    }

    static final class Printer {

        public static void main(String[] args) {
            ErrorTerminal terminal = ErrorTerminal.ofProcess();
            terminal.print("Zoë " + terminal.glyphs().full());
        }
    }

    @ParameterizedTest
    @CsvSource({"'', true", "2>/dev/null, false", ">/dev/null, true", "</dev/null, true"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the terminal comes from util-linux's script")
    void without_proc_only_the_redirection_of_standard_error_counts(String redirection, String expected, @TempDir Path directory)
            throws Exception {
        Path answer = directory.resolve("answer");
        List<String> java = ChildJvm.shortLived().command(WithoutProc.class, answer.toString()).command();
        var script = new ProcessBuilder("script", "-qec", "'" + String.join("' '", java) + "' " + redirection, "/dev/null");
        script.environment().put("SHELL", "/bin/sh");

        Process process = script.redirectErrorStream(true).start();
        String screen = process.inputReader().readAllAsString();

        assertThat(process.waitFor()).as(screen).isZero();
        assertThat(answer).hasContent("terminal=" + expected + " interrupted=true");
    }

    @ParameterizedTest
    @CsvSource({"IBM850, Zoë █", "UTF-8, Zoë █", "ISO-8859-1, Zoë #", "US-ASCII, Zo? #"})
    void text_and_glyphs_follow_the_encoding_of_standard_error(Charset charset, String expected) throws Exception {
        Process process = ChildJvm.shortLived().options("-Dstderr.encoding=" + charset).command(Printer.class).start();

        assertThat(process.getInputStream().readAllBytes()).endsWith((expected + "\n").getBytes(charset));
        assertThat(process.waitFor()).isZero();
    }
}
