package dev.braid.view.internal.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file that only its owner can read. Unlike an NIO channel, it stays open if the writing thread is interrupted.
 *
 * <p>A suspended file is recognized by its length and its last bytes. The modification time and the file key can change although the
 * content has not, and mistaking that for a change would discard the earlier runs.
 */
public final class PrivateFile implements OutputFile {

    private static final Set<PosixFilePermission> OWNER_ONLY = Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    /** Long enough to include a timestamp of the last run. */
    private static final int TAIL_BYTES = 512;

    /** The path without symbolic links, which may later point to unrelated files. Null if the file cannot be reopened. */
    private final @Nullable Path path;

    private RandomAccessFile file;
    private @Nullable Object fileKey;

    // The length and last bytes of the suspended file. The tail is null while the file is open.
    private long length;
    private byte @Nullable [] tail;

    private PrivateFile(RandomAccessFile file, @Nullable Path path) throws IOException {
        this.file = file;
        this.path = path;
        this.fileKey = path == null ? null : Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /**
     * Creates the file, or truncates it if it exists.
     *
     * @throws IOException if the file cannot be created or truncated; the message explains why
     */
    public static PrivateFile replace(Path name) throws IOException {
        FileAttribute<?>[] attributes =
                hasPermissions(name) ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER_ONLY)} : new FileAttribute<?>[0];
        try {
            Files.createFile(name, attributes);
        } catch (FileAlreadyExistsException e) {
            if (Files.isSymbolicLink(name) && Files.notExists(name)) { // opening the link would create a target that anyone can read
                return replace(name.resolveSibling(Files.readSymbolicLink(name)));
            }
            restrict(name);
        } catch (NoSuchFileException e) {
            throw new IOException(name + ": the parent directory does not exist", e);
        }
        RandomAccessFile file = new RandomAccessFile(name.toFile(), "rw");
        try {
            file.setLength(0);
            return new PrivateFile(file, realPathOf(name));
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        file.write(bytes);
    }

    @Override
    public void removeLast(int count) throws IOException {
        file.seek(file.getFilePointer() - count); // truncating the file would block on the disk
    }

    /** Closes the file until {@link #resume} is called. A file that could not be reopened or recognized, such as a device, stays open. */
    void suspend() throws IOException {
        if (path == null) {
            return;
        }
        try {
            length = file.length();
            tail = readTail();
        } catch (IOException e) {
            file.seek(file.length()); // some file systems cannot read a file while it is being written
            return;
        }
        close();
    }

    /** Reopens the file for appending. Returns false, and leaves it closed, if it is missing or has changed. */
    boolean resume() throws IOException {
        if (path == null || tail == null) {
            return true;
        }
        BasicFileAttributes found;
        try {
            found = Files.readAttributes(path, BasicFileAttributes.class);
        } catch (NoSuchFileException e) {
            return false;
        }
        if (!found.isRegularFile() || found.size() != length) {
            return false;
        }
        file = new RandomAccessFile(path.toFile(), "rw");
        try {
            if (!Arrays.equals(tail, readTail())) {
                return false;
            }
            if (!Objects.equals(fileKey, found.fileKey())) { // a copy has taken its place
                restrict(path);
                fileKey = found.fileKey();
            }
            tail = null;
            return true;
        } finally {
            if (tail != null) {
                close();
            }
        }
    }

    /** Returns an empty file in place of this one, after {@link #resume} has returned false. */
    PrivateFile recreate() throws IOException {
        Path name = Objects.requireNonNull(path);
        if (Files.exists(name, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(name, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(name + " is no longer a regular file; remove it to record further runs");
        }
        return replace(name);
    }

    void close() throws IOException {
        file.close();
    }

    private static boolean hasPermissions(Path name) {
        return name.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static void restrict(Path name) throws IOException {
        if (hasPermissions(name) && Files.isRegularFile(name)) {
            Files.setPosixFilePermissions(name, OWNER_ONLY);
        }
    }

    private static @Nullable Path realPathOf(Path name) {
        try {
            return Files.isRegularFile(name) ? name.toRealPath() : null;
        } catch (IOException e) {
            return null; // for example, /dev/stdout is redirected to a temporary file that has no name
        }
    }

    /** Reads the last bytes, which leaves the file positioned at its end. */
    private byte[] readTail() throws IOException {
        byte[] bytes = new byte[(int) Math.min(length, TAIL_BYTES)];
        file.seek(length - bytes.length);
        file.readFully(bytes);
        return bytes;
    }
}
