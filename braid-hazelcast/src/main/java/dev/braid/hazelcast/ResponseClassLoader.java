package dev.braid.hazelcast;

import org.jspecify.annotations.Nullable;

/**
 * A client's class loader that refuses all classes while Hazelcast deserializes. The DataSerializable and Compact formats instantiate
 * classes by name, and Hazelcast's filter for Java serialization covers neither.
 */
final class ResponseClassLoader extends ClassLoader {

    // A loader that simply lacks the classes would not do: after a ClassNotFoundException, Hazelcast tries the context class loader of a
    // common pool thread. Nor can this one always refuse, because Hazelcast also uses it for its plugins and for its threads' logging.

    ResponseClassLoader(@Nullable ClassLoader parent) {
        super(parent);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (StackWalker.getInstance().walk(frames -> frames.anyMatch(ResponseClassLoader::isDeserializing))) {
            throw new SecurityException("a client from HazelcastEngine.connect does not deserialize " + name
                    + "; to read objects from Hazelcast, pass your own client to HazelcastEngine.of");
        }
        return super.loadClass(name, resolve);
    }

    private static boolean isDeserializing(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("com.hazelcast.") && frame.getMethodName().equals("toObject");
    }
}
