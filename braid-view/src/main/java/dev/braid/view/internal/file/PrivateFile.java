package dev.braid.view.internal.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** A file that only its owner can read. Unlike an NIO channel, it stays open if the writing thread is interrupted. */
public final class PrivateFile implements OutputFile {

    private static final Set<PosixFilePermission> OWNER_ONLY = Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private final RandomAccessFile file;

    private PrivateFile(RandomAccessFile file) {
        this.file = file;
    }

    /**
     * Creates the file, or truncates it if it exists.
     *
     * @throws IOException if the file cannot be created or truncated; the message explains why
     */
    public static PrivateFile replace(Path name) throws IOException {
        boolean hasPermissions = name.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] attributes = hasPermissions ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER_ONLY)} : new FileAttribute<?>[0];
        try {
            Files.createFile(name, attributes);
        } catch (FileAlreadyExistsException e) {
            if (hasPermissions && Files.isRegularFile(name)) {
                Files.setPosixFilePermissions(name, OWNER_ONLY);
            }
        } catch (NoSuchFileException e) {
            throw new IOException(name + ": the parent directory does not exist", e);
        }
        RandomAccessFile file = new RandomAccessFile(name.toFile(), "rw");
        file.setLength(0);
        return new PrivateFile(file);
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        file.write(bytes);
    }

    @Override
    public void removeLast(int count) throws IOException {
        file.seek(file.getFilePointer() - count); // truncating the file would block on the disk
    }
}
