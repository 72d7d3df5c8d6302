package dev.braid.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Builds the Go program from its source, if Go is installed. */
final class GoProgram {

    private GoProgram() {}

    /** The compiled program and the Go version that built it. */
    record Binary(Path program, String version) {}

    /** Builds the program. If Go is missing, prints a message and returns empty. */
    static Optional<Binary> build(Path source, Path target) throws IOException, InterruptedException {
        String version;
        try {
            version = output(new ProcessBuilder("go", "version"));
        } catch (IOException e) {
            System.err.println("Go is not on the PATH, so the Go program takes no part. On Debian, install golang-go.");
            return Optional.empty();
        }
        Path program = target.resolve("go-idiom").toAbsolutePath();
        output(new ProcessBuilder("go", "build", "-o", program.toString(), ".").directory(source.toFile()));
        return Optional.of(new Binary(program, version.replace("go version ", "")));
    }

    private static String output(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(String.join(" ", builder.command()) + " failed:\n" + output);
        }
        return output.strip();
    }
}
