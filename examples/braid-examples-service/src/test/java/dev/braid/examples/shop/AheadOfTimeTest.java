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

/** Tests the native image metadata by running the same processor as Spring Boot's {@code process-aot} goal. */
class AheadOfTimeTest {

    @Test
    void native_image_metadata_includes_the_dashboard_resources_and_retry_exception_types(@TempDir Path directory) throws Exception {
        Process process = ChildJvm.shortLived()
                .command(
                        SpringApplicationAotProcessor.class,
                        ShopApplication.class.getName(),
                        directory.resolve("sources").toString(),
                        directory.resolve("resources").toString(),
                        directory.resolve("classes").toString(),
                        "dev.braid",
                        "shop")
                .redirectOutput(directory.resolve("log").toFile())
                .start();

        assertThat(process.waitFor()).as(() -> text(directory.resolve("log"))).isZero();
        assertThat(metadata(directory)).contains("dev/braid/view/internal/page/*", "\"java.io.IOException\"");
    }

    private static String metadata(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("resources"))) {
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
