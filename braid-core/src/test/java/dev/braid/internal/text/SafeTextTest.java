package dev.braid.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests how user objects are described in messages. */
class SafeTextTest {

    @Test
    void brief_returns_the_first_line_truncated_to_100_characters() {
        assertThat(SafeText.brief("x".repeat(100))).isEqualTo("x".repeat(100));
        assertThat(SafeText.brief("x".repeat(101))).isEqualTo("x".repeat(99) + "…");
        assertThat(SafeText.brief("one\ntwo")).isEqualTo("one…");
        assertThat(SafeText.brief("")).isEmpty();
        assertThat(SafeText.brief(null)).isEqualTo("null");
    }

    @Test
    void brief_does_not_split_a_surrogate_pair() {
        assertThat(SafeText.brief("x".repeat(98) + "🧵🧵")).isEqualTo("x".repeat(98) + "…");
    }
}
