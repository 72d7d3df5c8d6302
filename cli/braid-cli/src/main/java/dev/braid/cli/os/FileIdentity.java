package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a regular file, regardless of the path or link used to reach it.
 *
 * @param key the device and inode of an existing file; otherwise the absolute path at which the file would be created
 */
public record FileIdentity(Object key) {

    private static final int MAX_LINKS = 40;
    private static final int MAX_PATH_BYTES = 4096;

    /** Returns the identity; empty for a directory, a device or a pipe. */
    public static Optional<FileIdentity> of(Bytes name) {
        try (FdFile file = FdFile.inspect(name)) {
            return of(file);
        } catch (IOException e) {
            return Optional.of(new FileIdentity(resolve(name)));
        }
    }

    static Optional<FileIdentity> of(FdFile file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file.opened(), BasicFileAttributes.class);
        return attributes.isRegularFile() ? Optional.of(new FileIdentity(attributes.fileKey())) : Optional.empty();
    }

    /** Returns whether two paths refer to the same regular file, which does not have to exist yet. */
    public static boolean isSame(Bytes first, Bytes second) {
        Optional<FileIdentity> identity = of(first);
        return identity.isPresent() && identity.equals(of(second));
    }

    /** Returns the absolute path without symbolic links. Neither the file nor its directory has to exist. */
    public static Bytes resolve(Bytes name) {
        String path = name.latin1().startsWith("/") ? name.latin1() : "./" + name.latin1();
        String missing = "";
        for (int links = 0; links < MAX_LINKS; ) {
            Optional<Bytes> existing = Folder.realName(new Bytes(path));
            int slash = path.lastIndexOf('/');
            if (existing.isPresent() || slash < 0) {
                return new Bytes(existing.map(Bytes::latin1).orElse(path) + missing);
            }
            Optional<String> target = linkTarget(path);
            if (target.isPresent()) {
                path = target.get().startsWith("/") ? target.get() : path.substring(0, slash + 1) + target.get();
                links++;
            } else {
                missing = (path.endsWith("/") || path.endsWith("/.") ? "" : path.substring(slash)) + missing;
                path = path.substring(0, slash);
            }
        }
        return name;
    }

    // equals and hashCode are handwritten because linking the generated methods would slow down startup.

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FileIdentity identity && key.equals(identity.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }

    private static Optional<String> linkTarget(String path) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment target = arena.allocate(MAX_PATH_BYTES + 1);
            int length = new Libc(arena).readLink(NativeStrings.of(arena, new Bytes(path)), target);
            return length < 0 ? Optional.empty() : Optional.of(target.getString(0, StandardCharsets.ISO_8859_1));
        }
    }
}
