package dev.braid.internal.wire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a method reference that would not survive deserialization.
 *
 * <p>The code that javac generates to deserialize a class's method references ignores the references' type arguments (JDK-8208752). All
 * references to one method therefore deserialize as the first such reference, which casts its arguments to its own types. To detect this
 * problem with any compiler, the sender deserializes each reference once and compares the types.
 *
 * <p>The receiver cannot repair the reference soundly. {@code LambdaMetafactory} needs a full-privilege lookup, which Braid cannot get in
 * another module or class loader. A reflective stand-in would let a stream call methods by name, bypassing deserialization filters.
 */
final class MethodReferenceCheck {

    /** The references that have passed the check, by capturing class. Holds only JDK types, so it does not retain Braid's class loader. */
    private static final ClassValue<Set<List<String>>> PASSED = new ClassValue<>() {
        @Override
        protected Set<List<String>> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private MethodReferenceCheck() {}

    static void check(SerializedLambda sent, Class<?> capturingClass) throws RejectedObjectException {
        Object receiver = sent.getCapturedArgCount() == 0 ? null : sent.getCapturedArg(0);
        List<String> key = List.of(
                sent.getFunctionalInterfaceClass(), sent.getImplClass(), sent.getImplMethodName(), sent.getImplMethodSignature(),
                sent.getInstantiatedMethodType(), receiver == null ? "" : receiver.getClass().getName());
        Set<List<String>> passed = PASSED.get(capturingClass);
        if (passed.contains(key)) {
            return;
        }
        String problem = findProblem(sent, capturingClass);
        if (problem != null) {
            String name = UnserializablePart.className(sent.getImplClass()) + "::" + sent.getImplMethodName().replace("<init>", "new");
            throw new RejectedObjectException(
                    "the method reference " + name + " in " + capturingClass.getName() + " " + problem
                            + "; use a lambda here, or refer to a separate method for each type",
                    null);
        }
        passed.add(key);
    }

    private static @Nullable String findProblem(SerializedLambda sent, Class<?> capturingClass) {
        try {
            List<Class<?>> given = parameters(sent, capturingClass);
            List<Class<?>> accepted = parameters(roundTrip(sent, capturingClass), capturingClass);
            for (int i = 0; i < given.size(); i++) {
                if (!accepted.get(i).isAssignableFrom(given.get(i))) {
                    return "takes " + given.get(i).getTypeName() + " here, but Java would deserialize it as that class's reference for "
                            + accepted.get(i).getTypeName() + " (JDK-8208752)";
                }
            }
            return null;
        } catch (InvalidObjectException e) {
            Throwable cause = e.getCause() == null ? null : e.getCause().getCause(); // inside an InvocationTargetException
            return cause instanceof ClassCastException || cause instanceof IllegalArgumentException
                    ? "cannot be deserialized by Java for this type of receiver"
                    : null;
        } catch (IOException | ClassNotFoundException | RuntimeException e) {
            return null; // Inconclusive: a filter factory may forbid the round trip here even though the receiver accepts the reference.
        }
    }

    private static List<Class<?>> parameters(SerializedLambda lambda, Class<?> capturingClass) {
        return MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), capturingClass.getClassLoader()).parameterList();
    }

    private static SerializedLambda roundTrip(SerializedLambda sent, Class<?> capturingClass) throws IOException, ClassNotFoundException {
        var bytes = new ByteArrayOutputStream();
        ReferenceWriter.writeTo(bytes, sent);
        try (var in = new ReferenceReader(bytes.toByteArray(), sent, capturingClass)) {
            return ReferenceWriter.writeTo(OutputStream.nullOutputStream(), in.readObject());
        }
    }

    /**
     * Serializes a method reference without its captured arguments. The arguments may be large, and serializing them would run user code.
     */
    private static final class ReferenceWriter extends ObjectOutputStream {

        private @Nullable SerializedLambda written;

        private ReferenceWriter(OutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        /** Returns the serialized form of {@code reference}. */
        static SerializedLambda writeTo(OutputStream bytes, Object reference) throws IOException {
            try (var out = new ReferenceWriter(bytes)) {
                out.writeObject(reference);
                return Objects.requireNonNull(out.written);
            }
        }

        @Override
        protected Object replaceObject(Object object) {
            if (object instanceof SerializedLambda lambda) {
                written = lambda;
            }
            return object instanceof Object[] ? new Object[0] : object;
        }
    }

    /** Deserializes a method reference, and restores the original captured arguments. */
    private static final class ReferenceReader extends ObjectInputStream {

        private final SerializedLambda sent;
        private final Class<?> capturingClass;

        ReferenceReader(byte[] bytes, SerializedLambda sent, Class<?> capturingClass) throws IOException {
            super(new ByteArrayInputStream(bytes));
            this.sent = sent;
            this.capturingClass = capturingClass;
            enableResolveObject(true);
            setObjectInputFilter(_ -> ObjectInputFilter.Status.ALLOWED); // safe, because this thread has just written the bytes
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
            return Class.forName(description.getName(), false, capturingClass.getClassLoader());
        }

        @Override
        protected Object resolveObject(Object object) {
            return object instanceof Object[]
                    ? IntStream.range(0, sent.getCapturedArgCount()).mapToObj(sent::getCapturedArg).toArray()
                    : object;
        }
    }
}
