package dev.braid.examples.md5;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** File system helpers for the MD5 examples. */
final class FileTree {

    private FileTree() {}

    /** Returns the regular files under {@code root}, sorted by path. Does not follow symbolic links. */
    static List<Path> list(Path root) throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            return tree.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).sorted().toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the error message for a failure to read {@code root} or a file under it. */
    static String describeFailure(Path root, IOException failure) {
        return switch (failure) {
            case NoSuchFileException e -> e.getFile() + ": there is no such file or directory";
            case FileSystemException e ->
                e.getFile() + " cannot be read: " + Objects.requireNonNullElse(e.getReason(), e.getClass().getSimpleName());
            default -> root + " cannot be read: " + failure.getMessage();
        };
    }
}
