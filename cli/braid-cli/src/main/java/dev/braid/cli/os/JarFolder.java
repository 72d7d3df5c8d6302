package dev.braid.cli.os;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A folder of jars with an implementation of a service that few runs need. It has a class loader of its own, so that other runs start as fast
 * as if it did not exist.
 */
public final class JarFolder {

    private JarFolder() {}

    /**
     * Loads the implementation, which is used until the process ends.
     *
     * @param name of the folder; the launcher names its place in the system property {@code braid.name}
     * @throws IOException if it is not there; the message says where it belongs
     */
    public static <S> S load(Class<S> service, String name) throws IOException {
        Path folder = Path.of(System.getProperty("braid." + name, name));
        ClassLoader loader = new URLClassLoader(name, jars(folder), JarFolder.class.getClassLoader());
        return ServiceLoader.load(service, loader)
                .findFirst()
                .orElseThrow(() -> new IOException("the required module is not installed in " + folder));
    }

    private static URL[] jars(Path folder) throws IOException {
        List<URL> jars = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
                for (Path file : files) {
                    jars.add(file.toUri().toURL());
                }
            }
        }
        return jars.toArray(URL[]::new);
    }
}
