package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** Creates, lists and deletes directories whose names may contain arbitrary bytes. */
public final class Folder {

    private static final String UNIQUE = "XXXXXX";
    private static final int DEFAULT_MODE = 0777;
    private static final int PRIVATE_MODE = 0700;
    private static final int MAX_PATH_BYTES = 4096;

    private Folder() {}

    /**
     * Creates a uniquely named directory that only this user can access.
     *
     * @throws IOException if the directory cannot be created; the message includes {@code parent} and the reason
     */
    public static Bytes createTemporary(Bytes parent, String prefix) throws IOException {
        Bytes template = new Bytes(parent.latin1() + "/" + prefix + UNIQUE);
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment name = NativeStrings.of(arena, template);
            int result = libc.makeFolder(name);
            if (result < 0) {
                throw new IOException("cannot create a temporary directory in " + parent
                        + " (set TMPDIR to change the location): " + libc.describe(result));
            }
            return Bytes.of(name.toArray(JAVA_BYTE), 0, template.latin1().length());
        }
    }

    /**
     * Creates a directory and any missing parents, like {@code mkdir -p}.
     *
     * @throws IOException if a directory cannot be created; the message includes its path and the reason
     */
    public static void createAll(Bytes folder) throws IOException {
        create(folder, DEFAULT_MODE);
    }

    /** Like {@link #createAll}, but only this user can access the new directory. */
    public static void createPrivate(Bytes folder) throws IOException {
        create(folder, PRIVATE_MODE);
    }

    private static void create(Bytes folder, int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            int result = libc.makeFolder(NativeStrings.of(arena, folder), mode);
            int slash = folder.latin1().lastIndexOf('/');
            if (result == -Libc.ENOENT && slash > 0) {
                createAll(new Bytes(folder.latin1().substring(0, slash)));
                result = libc.makeFolder(NativeStrings.of(arena, folder), mode);
            }
            boolean exists = result == -Libc.EEXIST && libc.access(NativeStrings.of(arena, new Bytes(folder.latin1() + "/.")), 0) == 0;
            if (result < 0 && !exists) {
                String message = folder + ": " + libc.describe(result);
                throw Libc.isShortage(result) ? new ResourceShortageException(message) : new IOException(message);
            }
        }
    }

    /** Returns the absolute path with symbolic links resolved, or empty if it cannot be determined. */
    public static Optional<Bytes> realName(Bytes folder) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(MAX_PATH_BYTES);
            boolean isKnown = new Libc(arena).realPath(NativeStrings.of(arena, folder), name);
            return isKnown ? Optional.of(new Bytes(name.getString(0, StandardCharsets.ISO_8859_1))) : Optional.empty();
        }
    }

    /** Returns the names of the files in a directory, or an empty list if it cannot be read. */
    public static List<String> files(Bytes folder) {
        try (FdInput opened = FdInput.openFolder(folder);
                DirectoryStream<Path> files = Files.newDirectoryStream(opened.path())) {
            return StreamSupport.stream(files.spliterator(), false).map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Deletes a directory if it is empty. */
    public static void delete(Bytes folder) {
        try (Arena arena = Arena.ofConfined()) {
            new Libc(arena).removeFolder(NativeStrings.of(arena, folder));
        }
    }
}
