package dev.braid.cli.os;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Prevents child processes from inheriting the files that the JVM itself keeps open. */
public final class JvmFiles {

    private static final int FIRST_NOT_STANDARD = 3;

    private JvmFiles() {}

    /** Marks the JVM's files as close-on-exec, so that children inherit only files that the user has opened. */
    public static void closeOnExec() {
        List<Path> own = Stream.concat(
                        Stream.of(System.getProperty("java.home", "")),
                        Pattern.compile(":").splitAsStream(System.getProperty("jdk.module.path", "")))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .toList();
        try (Arena arena = Arena.ofConfined();
                DirectoryStream<Path> open = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            Libc libc = new Libc(arena);
            for (Path link : open) {
                int fd = Integer.parseInt(link.getFileName().toString());
                if (fd >= FIRST_NOT_STANDARD && isOneOf(own, link)) {
                    libc.setCloseOnExec(fd);
                }
            }
        } catch (IOException e) {
            // Without /proc, children inherit the files. That is harmless, because they are read-only.
        }
    }

    private static boolean isOneOf(List<Path> own, Path link) {
        try {
            Path file = Files.readSymbolicLink(link);
            return own.stream().anyMatch(file::startsWith);
        } catch (IOException e) {
            return false; // the descriptor has been closed in the meantime
        }
    }
}
