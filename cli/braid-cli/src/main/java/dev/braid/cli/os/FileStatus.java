package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;

/** Checks the existence, ownership and permissions of files. */
public final class FileStatus {

    private static final int EXISTS = 0;
    private static final int SEARCHABLE = 1;
    private static final int WRITABLE = 2;
    private static final int GROUP_AND_OTHERS = 0077;
    private static final int GLOB_STRUCT_BYTES = 256;

    private FileStatus() {}

    /** Returns whether a file is known not to exist. Returns false if its path contains a dangling link or an inaccessible directory. */
    public static boolean isAbsent(Bytes file) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            String path = file.latin1();
            for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
                MemorySegment prefix = NativeStrings.of(arena, new Bytes(path.substring(0, end)));
                int result = libc.access(prefix, EXISTS);
                if (result == 0) {
                    return end < path.length();
                }
                if ((result != -Libc.ENOENT && result != -Libc.ENOTDIR) || libc.readLink(prefix, arena.allocate(1)) >= 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Returns whether a path exists, even if it is a dangling link. */
    public static boolean exists(Bytes name) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment path = NativeStrings.of(arena, name);
            return libc.access(path, EXISTS) == 0 || libc.readLink(path, arena.allocate(1)) >= 0;
        }
    }

    /** Returns whether a shell glob matches at least one file. */
    public static boolean hasMatch(Bytes glob) {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).globMatches(NativeStrings.of(arena, glob), arena.allocate(GLOB_STRUCT_BYTES, Long.BYTES));
        }
    }

    /** Returns whether a path refers to a regular file. */
    public static boolean isRegular(Bytes name) {
        try (FdFile file = FdFile.inspect(name)) {
            return file.isRegular();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns when a file was last modified. */
    public static FileTime lastModified(Bytes name) throws IOException {
        try (FdFile file = FdFile.inspect(name)) {
            return Files.getLastModifiedTime(file.opened());
        }
    }

    /** Returns whether a path refers to a non-empty regular file. */
    public static boolean hasContent(Bytes name) {
        try (FdFile file = FdFile.inspect(name)) {
            return file.isRegular() && Files.size(file.opened()) > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether this user lacks the permission to enter a directory. */
    public static boolean isForbidden(Bytes directory) {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).access(NativeStrings.of(arena, directory), SEARCHABLE) == -Libc.EACCES;
        }
    }

    /** Returns whether this user can create files in a directory. */
    public static boolean isWritableDirectory(Bytes directory) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment itself = NativeStrings.of(arena, new Bytes(directory.latin1() + "/."));
            return !directory.latin1().isEmpty() && new Libc(arena).access(itself, WRITABLE) == 0;
        }
    }

    /** Returns whether an open file belongs to this user. */
    public static boolean isOwned(FdInput file) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return (int) Files.getAttribute(file.path(), "unix:uid") == new Libc(arena).effectiveUserId();
        }
    }

    /** Returns whether an open file grants permissions only to its owner. */
    public static boolean isOwnerOnly(FdInput file) throws IOException {
        return ((int) Files.getAttribute(file.path(), "unix:mode") & GROUP_AND_OTHERS) == 0;
    }
}
