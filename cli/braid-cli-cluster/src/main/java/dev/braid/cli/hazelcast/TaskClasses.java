package dev.braid.cli.hazelcast;

import com.hazelcast.config.ClassFilter;
import dev.braid.EngineException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The user's task classes, loaded from the member's {@code --classpath}.
 *
 * @param filter allows the member to deserialize these classes
 */
record TaskClasses(ClassLoader loader, ClassFilter filter) {

    static TaskClasses of(List<Path> classPath) {
        List<URL> urls = new ArrayList<>();
        ClassFilter filter = new ClassFilter();
        for (Path entry : classPath) {
            try {
                urls.add(entry.toUri().toURL());
                acceptAll(entry, filter);
            } catch (IOException e) {
                throw new EngineException("--classpath: " + entry + " cannot be read: " + e.getMessage(), e);
            }
        }
        return new TaskClasses(new URLClassLoader("tasks", urls.toArray(URL[]::new), TaskClasses.class.getClassLoader()), filter);
    }

    private static void acceptAll(Path entry, ClassFilter filter) throws IOException {
        if (Files.isDirectory(entry)) {
            try (Stream<Path> files = Files.walk(entry)) {
                files.forEach(file -> accept(entry.relativize(file).toString(), filter));
            }
        } else {
            try (JarFile jar = new JarFile(entry.toFile())) {
                jar.stream().forEach(file -> accept(file.getName(), filter));
            }
        }
    }

    private static void accept(String file, ClassFilter filter) {
        if (file.endsWith(".class")) {
            String name = file.substring(0, file.length() - ".class".length()).replace('/', '.');
            int dot = name.lastIndexOf('.');
            if (dot > 0) {
                filter.addPackages(name.substring(0, dot));
            } else {
                filter.addClasses(name);
            }
        }
    }
}
