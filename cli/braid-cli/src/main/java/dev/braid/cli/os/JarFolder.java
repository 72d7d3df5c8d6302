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
 * Loads an optional service from a directory of JARs. The JARs get their own class loader, so they add nothing to the startup time of runs
 * that do not need the service.
 */
public final class JarFolder {

    private JarFolder() {}

    /**
     * Loads the service's implementation, which stays loaded until the process exits.
     *
     * @param name the name of the module; the launcher passes its directory in the system property {@code braid.<name>}
     * @throws IOException if the implementation is missing; the message gives its expected location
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
