package dev.braid.examples.md5;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class Md5PipelinesTest {

    @TempDir
    private Path directory = Path.of("");

    static Stream<Md5Variants.Variant> variants() {
        return Stream.of(Md5Pipelines::serial, Md5Pipelines::parallel, Md5Pipelines::bounded);
    }

    @ParameterizedTest
    @MethodSource("variants")
    void sums_of_1000_files_are_correct_and_sorted_by_path(Md5Variants.Variant variant) throws Exception {
        Map<Path, String> expected = new TreeMap<>();
        var random = RandomGenerator.of("L64X128MixRandom");
        for (int i = 0; i < 1000; i++) {
            byte[] content = new byte[random.nextInt(5000)];
            random.nextBytes(content);
            Path file = Files.createDirectories(directory.resolve("" + i % 7)).resolve("file" + i);
            Files.write(file, content);
            expected.put(file, HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(content)));
        }

        assertNothingLeaks(() -> assertThat(variant.md5All(directory)).containsExactlyEntriesOf(expected));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void a_missing_directory_fails_the_pipeline_and_leaves_nothing_running(Md5Variants.Variant variant) throws Exception {
        Path missing = directory.resolve("nowhere");

        assertNothingLeaks(() -> assertThatThrownBy(() -> variant.md5All(missing))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessage(missing.toString()));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void no_file_is_read_in_a_cancelled_context(Md5Variants.Variant variant) throws Exception {
        var cancelled = Context.current().withCancel();
        cancelled.cancel();

        assertNothingLeaks(() -> assertThatThrownBy(() -> cancelled.call(() -> variant.md5All(directory.resolve("nowhere"))))
                .isInstanceOf(CancelledException.class));
    }
}
