package dev.braid.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the code excerpts in the documentation match the source code of the examples. */
class QuotesTest {

    private static final Pattern CODE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(strings = {"recipes.md", "migrating/go.md", "pipelines.md", "spring.md", "quarkus.md", "cluster.md"})
    void every_java_excerpt_on_a_page_matches_the_example_sources(String page) throws IOException {
        List<String> shown = blocks(Path.of("../../docs", page))
                .filter(code -> !code.contains("void main()")) // SnippetsTest checks complete programs
                .map(QuotesTest::normalized)
                .toList();

        assertThat(shown).hasSizeGreaterThan(2).allSatisfy(code -> assertThat(sources()).contains(code));
    }

    private static Stream<String> blocks(Path page) throws IOException {
        return CODE.matcher(Files.readString(page)).results().map((MatchResult code) -> code.group(1));
    }

    private static String sources() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String directory : List.of(
                "src/main/java",
                "../braid-examples-service/src",
                "../../braid-spring-boot-starter/src/test/java",
                "../../consumers/quarkus/src/main")) {
            try (Stream<Path> files = Files.walk(Path.of(directory))) {
                files.filter(file -> file.toString().endsWith(".java")).map(QuotesTest::text).forEach(sources::append);
            }
        }
        return sources.toString();
    }

    private static String text(Path file) {
        try {
            return normalized(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Collapses whitespace, so that comparisons ignore line breaks and indentation. */
    private static String normalized(String code) {
        return code.strip().replaceAll("\\s+", " ");
    }
}
