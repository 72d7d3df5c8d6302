package dev.braid.internal.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.Config;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes one object with a given class loader, applying both the JVM's filter and the engine's filter.
 *
 * <p>The JVM's filter is whatever the filter factory assigns to a new stream, by default {@code jdk.serialFilter}. Setting a filter on a
 * stream normally replaces the JVM's filter, so this class sets a combined filter that consults both. A custom factory may discard the
 * combined filter. In that case the engine's filter still checks each loaded class, but cannot enforce size limits.
 */
final class ObjectReader extends ObjectInputStream {

    private static final String JVM_FILTER = "the JVM's serialization filter (jdk.serialFilter)";
    private static final String ENGINE_FILTER = "the serialization filter";
    private static final String REMEDY = "; allow it in that filter, or send something else";
    private static final Class<?> PLATFORM_PATH = Path.of("").getClass();

    private final @Nullable ClassLoader loader;
    private final @Nullable ObjectInputFilter engineFilter;
    private final UnaryOperator<Object> substitute;
    private final @Nullable ObjectInputFilter jvmFilter = getObjectInputFilter();
    private final boolean hasCustomFactory = !Config.getSerialFilterFactory().getClass().getModule().equals(Object.class.getModule());

    private @Nullable RejectedObjectException rejection;
    private @Nullable String lastClass;

    private record SingleValue(@Nullable Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements FilterInfo {}

    ObjectReader(InputStream in, @Nullable ClassLoader loader, @Nullable ObjectInputFilter engineFilter, UnaryOperator<Object> substitute)
            throws IOException {
        super(in);
        this.loader = loader;
        this.engineFilter = engineFilter;
        this.substitute = substitute;
        enableResolveObject(true);
        // If the engine has no filter, the combined filter only improves the error message. That benefit does not justify invoking a custom
        // factory.
        if (engineFilter != null || (jvmFilter != null && !hasCustomFactory)) {
            setObjectInputFilter(this::checkBoth);
        }
    }

    /** Applies both filters to a value that is read without a stream. */
    static void checkValue(@Nullable ObjectInputFilter engineFilter, @Nullable Class<?> type, int arrayLength, int bytes)
            throws RejectedObjectException {
        var value = new SingleValue(type, arrayLength, 1, 1, bytes);
        check(JVM_FILTER, Config.getSerialFilterFactory().apply(null, Config.getSerialFilter()), value);
        check(ENGINE_FILTER, engineFilter, value);
    }

    /** Reads the object, and throws a {@link RejectedObjectException} if a filter rejects any part of it. */
    @Nullable Object readFiltered() throws IOException, ClassNotFoundException {
        try {
            return readObject();
        } catch (IOException | RuntimeException e) {
            if (rejection != null) {
                throw rejection;
            }
            // A filter from a custom factory has rejected the object.
            if (e instanceof InvalidClassException && String.valueOf(e.getMessage()).startsWith("filter status:")) {
                throw new RejectedObjectException(JVM_FILTER + " rejects an object (last class read: " + lastClass + ")" + REMEDY, e);
            }
            throw e;
        }
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
        Class<?> primitive = Class.forPrimitiveName(description.getName());
        return checkLoaded(primitive == null ? Class.forName(description.getName(), false, loader) : primitive);
    }

    /** Checks a proxy's interfaces explicitly, because the stream passes only the superclass, {@link Proxy}, to {@link #resolveClass}. */
    @Override
    protected Class<?> resolveProxyClass(String[] interfaces) throws IOException, ClassNotFoundException {
        Class<?> proxy = super.resolveProxyClass(interfaces);
        for (Class<?> type : proxy.getInterfaces()) {
            checkLoaded(type);
        }
        return checkLoaded(proxy);
    }

    @Override
    protected Object resolveObject(Object object) {
        return substitute.apply(object);
    }

    private Class<?> checkLoaded(Class<?> type) throws RejectedObjectException {
        lastClass = type.getName();
        if (hasCustomFactory) {
            check(ENGINE_FILTER, engineFilter, new SingleValue(type, -1, 1, 1, 0));
        }
        return type;
    }

    private Status checkBoth(FilterInfo info) {
        // The JDK also filters the object that readResolve returns. A path is sent as text and resolves to the platform's Path
        // implementation, which allowlists do not include.
        if (info.serialClass() == PLATFORM_PATH) {
            return Status.ALLOWED;
        }
        try {
            Status ofJvm = check(JVM_FILTER, jvmFilter, info);
            Status ofEngine = check(ENGINE_FILTER, engineFilter, info);
            // A factory may reject objects that the JVM's filter leaves undecided, and the engine's filter must not overrule that.
            return jvmFilter == null ? ofEngine : ofJvm;
        } catch (RejectedObjectException e) {
            rejection = e;
            return Status.REJECTED;
        }
    }

    private static Status check(String name, @Nullable ObjectInputFilter filter, FilterInfo info) throws RejectedObjectException {
        RuntimeException thrown = null;
        try {
            Status status = filter == null ? Status.UNDECIDED : filter.checkInput(info);
            if (status == Status.ALLOWED || status == Status.UNDECIDED) {
                return status;
            }
        } catch (RuntimeException e) {
            thrown = e; // an exception counts as a rejection, as in ObjectInputStream
        }
        throw new RejectedObjectException(name + " rejects " + describe(info) + REMEDY, thrown);
    }

    /** Describes a rejected object. Includes both the class and the sizes, because a filter does not report the reason for a rejection. */
    private static String describe(FilterInfo info) {
        Class<?> type = info.serialClass();
        return (type == null ? "an object" : type.getTypeName()) + (info.arrayLength() < 0 ? "" : " of length " + info.arrayLength())
                + " (at depth " + info.depth() + ", reference " + info.references() + ", after " + info.streamBytes() + " bytes)";
    }
}
