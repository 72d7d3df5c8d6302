package dev.braid.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the manual short enough to finish. */
class ManualLengthTest {

    /** Matches what {@code wc -w} counts, which includes code and table borders. */
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void the_manual_has_at_most_32500_words() throws IOException {
        long words = 0;
        for (Path page : Manual.pages()) {
            words += WORD.matcher(Files.readString(page)).results().count();
        }

        assertThat(words).as("words in docs; delete repetition, or move edge cases to the Javadoc").isBetween(1L, 32_500L);
    }
}
