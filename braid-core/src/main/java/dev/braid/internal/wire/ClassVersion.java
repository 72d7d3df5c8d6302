package dev.braid.internal.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the version of an anonymous class, a local class, or a class whose lambdas are sent. The compiler generates numbered names for
 * lambdas and for anonymous and local classes, so the same name may refer to different code in another version.
 *
 * @param name the name of the class
 * @param hash a hash of the class file, or 0 if any version is acceptable. The version does not matter if only user-chosen names are sent,
 *     as in a method reference
 */
public record ClassVersion(String name, long hash) {

    private static final ClassValue<Long> HASHES = new ClassValue<>() {
        @Override
        protected Long computeValue(Class<?> type) {
            return hashOf(type);
        }
    };

    static ClassVersion of(Class<?> type) {
        return new ClassVersion(type.getName(), HASHES.get(type));
    }

    /** Describes the problem if {@code loader} cannot find the class or finds a different version; otherwise returns null. */
    public @Nullable String problemIn(@Nullable ClassLoader loader) {
        try {
            Class<?> found = Class.forName(name, false, loader);
            return hash == 0 || HASHES.get(found) == hash
                    ? null
                    : "has a different version of the class " + name + ", so its lambdas or local classes may not match; deploy the same"
                            + " version, or use a method reference";
        } catch (ClassNotFoundException | LinkageError e) {
            return "does not have the class " + name;
        }
    }

    private static long hashOf(Class<?> type) {
        String file = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
        try (InputStream in = type.getResourceAsStream(file)) {
            if (in == null) {
                return 1; // the class was generated at runtime, and has no class file
            }
            // Set the lowest bit, because a hash of 0 means "any version".
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(in.readAllBytes())).getLong() | 1;
        } catch (IOException e) {
            return 1;
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e); // every JVM supports SHA-256
        }
    }
}
