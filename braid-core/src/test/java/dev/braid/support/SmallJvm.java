package dev.braid.support;

import dev.braid.FanOut;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs programs in a separate JVM with a 64 MB heap, to test their memory use. */
public final class SmallJvm {

    private SmallJvm() {}

    /**
     * Runs {@code program} to completion and returns its output, which must fit in the pipe buffer. If the program fails, its standard
     * error is copied to the test's output.
     */
    public static String run(List<String> options, Class<?> program, String argument) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-cp",
                location(FanOut.class) + File.pathSeparator + location(SmallJvm.class)));
        command.addAll(options);
        command.addAll(List.of(program.getName(), argument));
        Path errors = Files.createTempFile("braid-small-jvm", ".err");
        Process process = new ProcessBuilder(command).redirectError(errors.toFile()).start();
        try {
            if (process.waitFor() != 0) { // bounded by the test's timeout
                System.err.println(program.getSimpleName() + " " + argument + " exited with " + process.exitValue());
                Files.copy(errors, System.err);
            }
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            process.destroyForcibly().onExit().join(); // Windows cannot delete a file that is still open
            Files.delete(errors);
        }
    }

    private static String location(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString())).toString();
    }
}
