package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * Starts JVMs that run {@link FirstCallProcess}.
 *
 * <p>Braid's JAR comes first on the class path, so the JVM opens it during startup for every candidate. The peers' JARs are omitted because
 * they would slow down class lookups.
 *
 * @param call the name of the call to measure
 */
record FirstCallJvm(String call, String classPath, List<String> flags) {

    static FirstCallJvm plain(String call) {
        return new FirstCallJvm(call, location(FanOut.class) + File.pathSeparator + location(FirstCallProcess.class), List.of());
    }

    /** Creates an AOT cache in a training run, and returns a launcher that uses it. The cache is deleted when this JVM exits. */
    static FirstCallJvm withAotCache(String call) {
        try {
            String classPath = asJar(location(FanOut.class)) + File.pathSeparator + asJar(location(FirstCallProcess.class));
            Path cache = temporaryFile(".aot");
            new FirstCallJvm(call, classPath, List.of("-XX:AOTCacheOutput=" + cache)).run();
            return new FirstCallJvm(call, classPath, List.of("-XX:AOTCache=" + cache, "-XX:AOTMode=on")); // fails if the cache is unusable
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("could not create an AOT cache for " + call, e);
        }
    }

    /** Makes the call in a new JVM, and returns its duration. */
    double millis() throws IOException, InterruptedException {
        return Long.parseLong(run().getFirst()) / 1e6;
    }

    private List<String> run() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-Xlog:disable", "-Xlog:all=warning:stderr"));
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, FirstCallProcess.class.getName(), call));
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var output = process.inputReader()) {
            List<String> lines = output.readAllLines();
            int status = process.waitFor();
            if (status != 0) {
                throw new IOException("the JVM for the first call (" + call + ") exited with status " + status);
            }
            return lines;
        } finally {
            process.destroy();
        }
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An AOT cache accepts only classes from JARs. */
    private static Path asJar(Path classes) throws IOException {
        if (!Files.isDirectory(classes)) {
            return classes;
        }
        Path jar = temporaryFile(".jar");
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        if (tool.run(System.err, System.err, "--create", "--file", jar.toString(), "-C", classes.toString(), "dev") != 0) {
            throw new IOException("could not pack " + classes);
        }
        return jar;
    }

    private static Path temporaryFile(String suffix) throws IOException {
        Path file = Files.createTempFile("braid-first-call", suffix);
        file.toFile().deleteOnExit();
        return file;
    }
}
