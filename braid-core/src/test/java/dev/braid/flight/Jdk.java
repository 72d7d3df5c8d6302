package dev.braid.flight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs JDK tools, and copies {@link Program} to a separate directory. */
final class Jdk {

    /** The location of Braid's classes. */
    static final String BRAID = location(FanOut.class);

    private Jdk() {}

    private static String location(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString();
    }

    /** Copies the program to a directory without other test classes, so that the program does not use the tests' logging. */
    static String program(Path folder) throws IOException {
        Path from = Path.of(location(Program.class), "dev", "braid", "flight");
        Path to = Files.createDirectories(folder.resolve("program").resolve("dev").resolve("braid").resolve("flight"));
        try (var classes = Files.newDirectoryStream(from, "Program*.class")) {
            for (Path file : classes) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
        return folder.resolve("program").toString();
    }

    static String classPath(Path folder) throws IOException {
        return BRAID + File.pathSeparator + program(folder);
    }

    static ProcessBuilder command(String tool, String... args) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", tool).toString());
        command.add((tool.equals("java") ? "" : "-J") + "-XX:TieredStopAtLevel=1"); // the optimizing compiler does not pay off here
        command.addAll(List.of(args));
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    /** Runs a tool to completion and returns its output. */
    static String run(String tool, String... args) throws IOException, InterruptedException {
        Path file = Files.createTempFile("braid", ".txt");
        try {
            Process process = command(tool, args).redirectOutput(file.toFile()).start();
            try {
                assertThat(process.waitFor(4, TimeUnit.MINUTES)).as("%s must exit within 4 minutes", tool).isTrue();
            } finally {
                process.destroyForcibly();
            }
            String output = Files.readString(file);
            assertThat(process.exitValue()).as("%s, whose output is: %s", tool, output).isZero();
            return output;
        } finally {
            Files.delete(file);
        }
    }
}
