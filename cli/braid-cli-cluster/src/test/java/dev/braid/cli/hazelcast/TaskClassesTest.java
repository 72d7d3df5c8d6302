package dev.braid.cli.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.ClassFilter;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskClassesTest {

    @Test void members_accept_classes_from_the_given_directories_and_jars(@TempDir Path directory) throws Exception {
        Path classes = Files.createDirectories(directory.resolve("classes"));
        Files.createFile(classes.resolve("Crawl.class"));
        Files.createFile(Files.createDirectories(classes.resolve("com/example")).resolve("Page.class"));
        Path jar = directory.resolve("tasks.jar");
        try (OutputStream file = Files.newOutputStream(jar); var out = new JarOutputStream(file)) {
            out.putNextEntry(new JarEntry("org/example/Site.class"));
        }

        ClassFilter filter = TaskClasses.of(List.of(classes, jar)).filter();

        assertThat(List.of("Crawl", "com.example.Page", "org.example.Site")).allMatch(filter::isListed);
        assertThat(List.of("Other", "com.Page", "org.example.site.Site")).noneMatch(filter::isListed);
    }
}
