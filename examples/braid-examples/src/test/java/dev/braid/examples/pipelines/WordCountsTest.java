package dev.braid.examples.pipelines;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.fixtures.jvm.ChildJvm;
import java.io.BufferedWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class WordCountsTest {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void words_are_counted_case_insensitively_across_all_files() throws Exception {
        Path deep = Files.createDirectories(directory.resolve("a/b"));
        Files.writeString(directory.resolve("one"), "The river braids,\nthe river rejoins.\n");
        Files.writeString(deep.resolve("two"), "THE RIVER");
        Files.writeString(deep.resolve("none"), "");

        assertThat(WordCounts.of(directory).byWord())
                .isEqualTo(Map.of("the", 3L, "river", 3L, "braids", 1L, "rejoins", 1L));
    }

    @Test
    void the_result_is_empty_if_no_file_contains_a_word() throws Exception {
        Files.writeString(directory.resolve("numbers"), "1 2 3\n\n--\n");

        assertThat(WordCounts.of(directory).byWord()).isEmpty();
    }

    @Test
    void the_counts_for_a_large_directory_tree_match_a_sequential_count() throws Exception {
        Map<String, Long> expected = new HashMap<>();
        var random = RandomGenerator.of("L64X128MixRandom");
        for (int i = 0; i < 60; i++) {
            writeWords(Files.createDirectories(directory.resolve("" + i % 7)).resolve("file" + i), random, expected);
        }

        assertNothingLeaks(() -> assertThat(WordCounts.of(directory).byWord()).isEqualTo(expected));
    }

    private static void writeWords(Path file, RandomGenerator random, Map<String, Long> expected) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int line = 1 + random.nextInt(3000); line > 0; line--) {
                for (int i = random.nextInt(12); i > 0; i--) {
                    String word = Integer.toString((int) Math.abs(random.nextGaussian() * 500), 26).replaceAll("[0-9]", "x");
                    expected.merge(word, 1L, Long::sum);
                    out.write(word + " ");
                }
                out.newLine();
            }
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void the_input_can_be_larger_than_the_heap() throws Exception {
        writeWords(directory.resolve("file"), RandomGenerator.of("L64X128MixRandom"), new HashMap<>());
        Path large = directory.resolve("large");
        try (OutputStream out = Files.newOutputStream(large)) {
            for (long written = 0; written < 8_000_000; written += Files.size(directory.resolve("file"))) {
                Files.copy(directory.resolve("file"), out);
            }
        }
        Files.delete(directory.resolve("file"));
        for (int i = 0; i < 8; i++) {
            Files.createLink(directory.resolve("again" + i), large);
        }
        Process program = ChildJvm.standard()
                .options("-Xmx64m", "-XX:+UseSerialGC")
                .command(WordCounts.class, directory.toString(), "1")
                .start();

        try {
            assertThat(new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).matches("\\s*\\d+ \\w+\\s*");
            assertThat(program.waitFor()).isZero();
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void a_binary_file_does_not_fail_the_pipeline() throws Exception {
        Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, 'a', 'b', (byte) 0xc3, 0, 'c'});
        Files.writeString(directory.resolve("text"), "words");

        assertThat(WordCounts.of(directory).byWord()).containsEntry("words", 1L).containsEntry("ab", 1L);
    }

    @Test
    void the_most_frequent_words_come_first() throws Exception {
        Files.writeString(directory.resolve("text"), "b a c b c b d");
        var printed = new ByteArrayOutputStream();

        WordCounts.print(directory, 3, new PrintStream(printed, true, StandardCharsets.UTF_8));

        assertThat(printed.toString(StandardCharsets.UTF_8)).isEqualTo("      3 b%n      2 c%n      1 a%n".formatted());
    }

    @Test
    void the_error_for_a_missing_directory_includes_its_path() throws Exception {
        assertNothingLeaks(() -> assertThatThrownBy(() -> WordCounts.of(directory.resolve("nowhere")))
                .hasCauseInstanceOf(NoSuchFileException.class)
                .hasMessageContaining("nowhere"));
    }
}
