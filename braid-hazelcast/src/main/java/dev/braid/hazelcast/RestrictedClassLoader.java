package dev.braid.hazelcast;

import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the classes that Hazelcast can load while it deserializes. The DataSerializable and Compact formats instantiate classes by
 * name, and Hazelcast's filter for Java serialization covers neither.
 */
final class RestrictedClassLoader extends ClassLoader {

    // A loader that simply lacks the classes would not do: after a ClassNotFoundException, Hazelcast tries the context class loader of a
    // common pool thread. Nor can this one always refuse, because Hazelcast also uses it for its plugins and for its threads' logging.

    private final Predicate<String> isAllowed;
    private final String owner;
    private final String remedy;

    /** {@code owner} and {@code remedy} are for the error message. */
    RestrictedClassLoader(@Nullable ClassLoader parent, Predicate<String> isAllowed, String owner, String remedy) {
        super(parent);
        this.isAllowed = isAllowed;
        this.owner = owner;
        this.remedy = remedy;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isAllowed.test(name) && StackWalker.getInstance().walk(frames -> frames.anyMatch(RestrictedClassLoader::isDeserializing))) {
            throw new SecurityException(owner + " does not deserialize " + name + "; " + remedy);
        }
        return super.loadClass(name, resolve);
    }

    private static boolean isDeserializing(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("com.hazelcast.") && frame.getMethodName().equals("toObject");
    }
}
