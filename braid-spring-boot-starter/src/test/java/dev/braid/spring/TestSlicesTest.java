package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the {@code .imports} files that add the starter to Spring Boot's test slices. */
class TestSlicesTest {

    private static final String ENDING = ".imports";

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target/classes/META-INF/spring"))) {
            return files.filter(file -> file.toString().endsWith(ENDING)).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void each_slice_imports_BraidAutoConfiguration_and_lists_only_existing_classes(Path file) throws Exception {
        List<String> classes = Files.readAllLines(file);

        assertThat(classes)
                .contains(BraidAutoConfiguration.class.getName())
                .allSatisfy(name -> assertThatCode(() -> Class.forName(name)).doesNotThrowAnyException());
    }
}
