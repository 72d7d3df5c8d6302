package dev.braid.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Texts of users' objects in messages. */
class SafeTextTest {

    @Test
    void a_brief_text_is_its_first_line_with_at_most_a_hundred_characters() {
        assertThat(SafeText.brief("x".repeat(100))).isEqualTo("x".repeat(100));
        assertThat(SafeText.brief("x".repeat(101))).isEqualTo("x".repeat(99) + "…");
        assertThat(SafeText.brief("one\ntwo")).isEqualTo("one…");
        assertThat(SafeText.brief("")).isEmpty();
        assertThat(SafeText.brief(null)).isEqualTo("null");
    }

    @Test
    void a_brief_text_does_not_split_a_character() {
        assertThat(SafeText.brief("x".repeat(98) + "🧵🧵")).isEqualTo("x".repeat(98) + "…");
    }
}
