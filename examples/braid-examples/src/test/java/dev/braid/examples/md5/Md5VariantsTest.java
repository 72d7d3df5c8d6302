package dev.braid.examples.md5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.examples.md5.Md5Variants.Variant;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class Md5VariantsTest {

    private static final Path THIS_PROJECT = Path.of("src");

    @TempDir
    private Path directory = Path.of("");

    static Stream<Variant> variants() {
        return Stream.of(
                Md5Variants::serial, Md5Variants::parallel, Md5Variants::bounded,
                Md5Pipelines::serial, Md5Pipelines::parallel, Md5Pipelines::bounded);
    }

    /** Returns each variant's name twice: once for the program that uses lists, and once for the program that uses pipelines. */
    static Stream<Arguments> mains() {
        return Stream.of("serial", "parallel", "bounded")
                .flatMap(variant -> Stream.of(
                        arguments(variant, named("lists", (Function<String, @Nullable Variant>) Md5Variants::variant)),
                        arguments(variant, named("pipelines", (Function<String, @Nullable Variant>) Md5Pipelines::variant))));
    }

    @ParameterizedTest
    @MethodSource("variants")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
    void sums_match_the_RFC_test_vectors(Variant variant) throws Exception {
        Path deep = Files.createDirectories(directory.resolve("a/b"));
        Files.writeString(directory.resolve("empty"), "");
        Files.writeString(deep.resolve("abc"), "abc");
        Files.createSymbolicLink(directory.resolve("link"), deep.resolve("abc"));

        // RFC 1321, appendix A.5
        assertThat(variant.md5All(directory))
                .isEqualTo(Map.of(
                        directory.resolve("empty"), "d41d8cd98f00b204e9800998ecf8427e",
                        deep.resolve("abc"), "900150983cd24fb0d6963f7d28e17f72"));
    }

    @ParameterizedTest
    @MethodSource("variants")
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs md5sum")
    void sums_of_real_files_match_md5sum(Variant variant) throws Exception {
        Map<Path, String> sums = variant.md5All(THIS_PROJECT);

        assertThat(sums).isNotEmpty().isEqualTo(md5sum(List.copyOf(sums.keySet())));
        assertThat(List.copyOf(sums.keySet())).isSorted();
    }

    @ParameterizedTest
    @MethodSource("mains")
    void the_error_identifies_a_missing_directory(String variant, Function<String, @Nullable Variant> variants) throws Exception {
        Path missing = directory.resolve("nowhere");

        assertThat(errorOf(variant, variants, missing)).isEqualTo("md5all: " + missing + ": there is no such file or directory\n");
    }

    @ParameterizedTest
    @MethodSource("mains")
    void the_error_identifies_an_unreadable_file(String variant, Function<String, @Nullable Variant> variants) throws Exception {
        // This file can be listed but not read, even by root.
        Path unreadable = Path.of("/proc/self/mem");
        assumeTrue(Files.isRegularFile(unreadable));

        assertThat(errorOf(variant, variants, unreadable)).startsWith("md5all: ").contains("/proc/self/mem").contains("error");
    }

    @ParameterizedTest
    @MethodSource("variants")
    void an_IOException_is_thrown_unwrapped(Variant variant) {
        assertThatThrownBy(() -> variant.md5All(directory.resolve("nowhere"))).isInstanceOf(NoSuchFileException.class);
    }

    @ParameterizedTest
    @MethodSource("mains")
    void an_unknown_variant_prints_the_usage(String right, Function<String, @Nullable Variant> variants) throws Exception {
        assertThat(variants.apply(right)).isNotNull();
        assertThat(errorOf("sideways", variants, directory)).startsWith("usage:");
    }

    private static String errorOf(String variant, Function<String, @Nullable Variant> variants, Path root) throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int status = Md5Variants.run(new String[] {variant, root.toString()}, variants, new PrintStream(out), new PrintStream(err));
        assertThat(status).isNotZero();
        assertThat(out.size()).isZero();
        return err.toString(StandardCharsets.UTF_8);
    }

    private static Map<Path, String> md5sum(List<Path> files) throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of("md5sum"), files.stream().map(Path::toString)).toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Map<Path, String> sums = new TreeMap<>();
        try (var lines = process.inputReader()) {
            lines.lines().forEach(line -> sums.put(Path.of(line.substring(34)), line.substring(0, 32)));
        }
        assertThat(process.waitFor()).isZero();
        return sums;
    }
}
