package dev.braid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Programs that were compiled against an earlier version of Braid still run against the current version. */
class CompatibilityTest {

    /**
     * Contains {@code EarlierProgram.java}, its class files and its output. The class files and the output were produced with the earlier
     * version of Braid.
     */
    private static final Path EARLIER = Path.of("src/test/resources/compatibility");

    @Test
    void a_program_compiled_against_an_earlier_version_still_produces_the_same_output() throws Exception {
        try (var loader = new URLClassLoader(new URL[] {EARLIER.toUri().toURL()})) {
            Object lines = loader.loadClass("EarlierProgram").getMethod("run").invoke(null);

            assertThat(lines).isEqualTo(Files.readAllLines(EARLIER.resolve("output.txt")));
        }
    }
}
