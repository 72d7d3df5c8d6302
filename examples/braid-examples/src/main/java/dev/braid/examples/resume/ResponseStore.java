package dev.braid.examples.resume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Supplier;

/** Stores each response in a file named after the hash of its request. The files survive a process crash, but not a power failure. */
final class ResponseStore {

    private final Supplier<Path> directory;

    ResponseStore(Supplier<Path> directory) {
        this.directory = directory;
    }

    void createDirectory() throws IOException {
        Files.createDirectories(directory.get());
    }

    boolean contains(String request) {
        return Files.exists(fileOf(request));
    }

    String get(String request) throws IOException {
        return Files.readString(fileOf(request));
    }

    /** Writes a temporary file and renames it atomically, so that a crash never leaves a truncated response. */
    void put(String request, String response) throws IOException {
        Path partial = Files.writeString(Files.createTempFile(directory.get(), null, ".partial"), response);
        Files.move(partial, fileOf(request), ATOMIC_MOVE);
    }

    private Path fileOf(String request) {
        try {
            return directory.get().resolve(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(request.getBytes(UTF_8))));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
