package dev.braid.view.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.BufferedReader;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs tests that are written in JavaScript. */
public final class NodeTests {

    private static final Path SOURCES = Path.of("src/test/browser");
    private static final Path DIRECTORY = Path.of("target/browser");

    private NodeTests() {}

    /** Returns the path of the first of these programs that is on the PATH. Skips the calling test if none is found. */
    public static String require(String... names) {
        Optional<Path> found = Stream.of(names)
                .flatMap(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(directory -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
        assumeThat(found).as("%s must be installed", names[0]).isPresent();
        return found.orElseThrow().toString();
    }

    /** Copies the browser tests to the build directory and installs their npm dependencies there. */
    static void install() throws Exception {
        require("node");
        require("npm");
        Files.createDirectories(DIRECTORY);
        try (Stream<Path> sources = Files.list(SOURCES)) {
            for (Path source : sources.toList()) {
                Files.copy(source, DIRECTORY.resolve(source.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        run(DIRECTORY, List.of("npm", "install", "--engine-strict", "--no-audit", "--no-fund", "--no-package-lock", "--loglevel=error"),
                Map.of(), line -> {});
    }

    /** Runs a browser test, or skips the calling test if no browser is installed. */
    static void runInBrowser(String test, Map<String, String> variables, Consumer<String> onLine) throws Exception {
        var all = new HashMap<>(variables);
        // The headless shell needs less CPU time than the whole browser.
        all.put("BROWSER", require("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"));
        run(DIRECTORY, List.of("node", test), all, onLine);
    }

    /** Runs a command and asserts that it succeeds. The command's output becomes the failure message. */
    public static void run(Path directory, List<String> command, Map<String, String> variables, Consumer<String> onLine) throws Exception {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process process = builder.start();
        var output = new StringBuilder();
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.append(line).append('\n');
                onLine.accept(line);
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as("%s", output).isZero();
    }
}
