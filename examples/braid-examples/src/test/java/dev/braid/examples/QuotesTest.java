package dev.braid.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the manual's code excerpts match tested source code. {@link SnippetsTest} checks the complete programs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuotesTest {

    /** The modules whose sources the manual quotes. */
    private static final List<String> MODULES = List.of(
            "braid-opentelemetry",
            "braid-slf4j",
            "braid-spring-boot-starter",
            "braid-view",
            "consumers/quarkus",
            "examples/braid-examples",
            "examples/braid-examples-service",
            "testing/braid-clients",
            "testing/braid-databases");

    private final StringBuilder sources = new StringBuilder();

    @BeforeAll
    void readSources() throws IOException {
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Manual.ROOT.resolve(module).resolve("src"))) {
                for (Path source : files.filter(file -> file.toString().endsWith(".java")).toList()) {
                    sources.append(normalized(Files.readString(source)));
                }
            }
        }
    }

    static Stream<Snippet> excerpts() throws IOException {
        return Manual.snippets().stream().filter(snippet -> !snippet.isComplete());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("excerpts")
    void an_excerpt_matches_the_sources(Snippet excerpt) {
        assertThat(sources.indexOf(normalized(excerpt.code())))
                .withFailMessage("No source in %s contains:%n%s", MODULES, excerpt.code())
                .isNotNegative();
    }

    /** Collapses whitespace, so that comparisons ignore line breaks and indentation. */
    private static String normalized(String code) {
        return code.strip().replaceAll("\\s+", " ");
    }
}
