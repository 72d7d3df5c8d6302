package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.jvm.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;

/** What the goal {@code process-aot} writes for a native image; it runs the same program. */
class AheadOfTimeTest {

    @Test
    void a_native_image_has_the_live_page_and_the_exceptions_that_retries_name(@TempDir Path folder) throws Exception {
        Process process = ChildJvm.shortLived()
                .command(
                        SpringApplicationAotProcessor.class,
                        ShopApplication.class.getName(),
                        folder.resolve("sources").toString(),
                        folder.resolve("resources").toString(),
                        folder.resolve("classes").toString(),
                        "dev.braid",
                        "shop")
                .redirectOutput(folder.resolve("log").toFile())
                .start();

        assertThat(process.waitFor()).as(() -> text(folder.resolve("log"))).isZero();
        assertThat(metadata(folder)).contains("dev/braid/view/internal/page/*", "\"java.io.IOException\"");
    }

    private static String metadata(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("resources"))) {
            return text(files.filter(file -> file.endsWith("reachability-metadata.json")).findFirst().orElseThrow()).replace("\\/", "/");
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
