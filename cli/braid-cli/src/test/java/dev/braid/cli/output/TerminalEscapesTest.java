package dev.braid.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that terminal escape sequences are removed from the output excerpts in reports and failure messages. */
class TerminalEscapesTest {

    private static final int PART = 32 * 1024;

    private static final List<String> SEQUENCES = List.of(
            "\033[38;5;196m", "\033[?25l", "\033[2J", "\033[2 q", "\033[>4;2m", "\033(B", "\033)0", "\033#8", "\0337", "\033=", "\033c",
            "\033]0;a title\007", "\033]8;;https://a.example\033\\", "\033P1$r0m\033\\", "\033_Ga=T;AAAA\033\\", "\033^note\033\\");

    private static ExcerptSink excerpt(String output) throws IOException {
        var sink = new ExcerptSink((_, _) -> {});
        byte[] bytes = output.getBytes(StandardCharsets.UTF_8);
        sink.accept(bytes, bytes.length);
        return sink;
    }

    @Test
    void every_kind_of_sequence_is_removed() throws IOException {
        for (String sequence : SEQUENCES) {
            assertThat(excerpt("disk " + sequence + "full").text()).isEqualTo("disk full");
            assertThat(excerpt("disk " + sequence + "full").lastLines()).containsExactly("disk full");
        }
    }

    @Test
    void an_unfinished_sequence_is_removed_and_does_not_hide_the_next_line() throws IOException {
        for (String sequence : SEQUENCES) {
            for (int cut = 1; cut < sequence.length(); cut++) {
                assertThat(excerpt("one" + sequence.substring(0, cut) + "\ntwo" + sequence.substring(0, cut)).text()).isEqualTo("one\ntwo");
            }
        }
    }

    @Test
    void a_sequence_is_removed_even_if_truncation_splits_it() throws IOException {
        for (String sequence : SEQUENCES) {
            for (int cut = 1; cut < sequence.length(); cut++) {
                String head = "x".repeat(PART - cut);
                String tail = "y".repeat(PART - cut);

                String text = excerpt(head + sequence + "z".repeat(3 * PART) + sequence + tail).text();

                assertThat(text.replace(head, "HEAD").replace(tail, "TAIL")).matches("HEAD\n\\[.* omitted …]\nTAIL");
            }
        }
    }

    @Test
    void an_inline_image_is_removed_even_if_it_starts_long_before_the_excerpt() throws IOException {
        assertThat(excerpt("\033Pq" + "~".repeat(100_000) + "\033\\failed").lastLines()).containsExactly("failed");
    }

    static List<Arguments> drawings() {
        return List.of(
                argumentSet("progress bar", "loading 10%\rloading 90%\rfailed\n", "failed"),
                argumentSet("CRLF", "one\r\n\r\ntwo\r\r\nthree\r", "one\n\ntwo\nthree"),
                argumentSet("CR in a file name", "cat: a\r: not found", "cat: a\\r: not found"),
                argumentSet("erased line", "failed\n50%\r\033[K", "failed"),
                argumentSet("first column", "10%\033[1G20%\033[1000D30%\033[2Kfailed", "failed"),
                argumentSet("spinner", "\bwait |\b😀\b-\033[Dfailed", "wait failed"),
                argumentSet("overstrike", "n\bn_\bo", "no"),
                argumentSet("cursor movement", "\033[Hone\033[2;1Htwo\033[99999999999Cthree", "one\ntwo three"),
                argumentSet("bell and shifts", "\007n\016o\017", "no"),
                argumentSet("image", "n\033Pq#0~~\n" + "@@".repeat(20_000) + "\033\\o", "no"),
                argumentSet("C1 controls", "\u009b1mn\u009d0;title\u009co", "no"),
                argumentSet("other text", "Û” [1m \u009d\001\tend", "Û” [1m \\x9d\\x01\tend"));
    }

    @ParameterizedTest
    @MethodSource("drawings")
    void only_the_text_that_stays_visible_on_a_terminal_is_kept(String output, String expected) throws IOException {
        assertThat(excerpt(output).text()).isEqualTo(expected);
    }
}
