package dev.braid.internal.wire;

import dev.braid.EngineException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes user functions, and lists the classes that declare the lambdas in those functions. {@link ObjectCodec} deserializes the
 * functions.
 */
public final class FunctionCodec {

    /**
     * A serialized function.
     *
     * @param classes the classes that a member needs in order to deserialize the function
     */
    public record FunctionBytes(Payload bytes, List<ClassVersion> classes) {}

    private FunctionCodec() {}

    /**
     * Serializes a function.
     *
     * @param subject describes the function in error messages
     * @throws EngineException if the function cannot be serialized; the message names the offending class and field
     */
    public static FunctionBytes write(String subject, Object function) {
        var bytes = new ByteArrayOutputStream(512);
        bytes.write(ObjectCodec.OBJECT);
        try (var out = new ObjectWriter(bytes)) {
            out.writeChecked(function);
            out.flush();
            ClassLoader loader = function.getClass().getClassLoader();
            return new FunctionBytes(
                    new Payload(bytes.toByteArray()),
                    Stream.concat(
                                    out.lambdas().stream().map(lambda -> versionOf(lambda, loader)),
                                    out.numberedClasses().stream().map(ClassVersion::of))
                            .distinct()
                            .toList());
        } catch (RejectedObjectException e) {
            throw new EngineException(subject + " cannot be sent to other machines: " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            throw new EngineException(
                    subject + " cannot be sent to other machines: " + UnserializablePart.describe(function, e)
                            + "; create it in the function, or make it serializable",
                    e);
        }
    }

    private static ClassVersion versionOf(SerializedLambda lambda, @Nullable ClassLoader loader) {
        String name = UnserializablePart.className(lambda.getCapturingClass());
        if (!lambda.getImplMethodName().startsWith("lambda$")) {
            return new ClassVersion(name, 0); // a method reference
        }
        try {
            return ClassVersion.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException e) {
            return new ClassVersion(name, 0);
        }
    }
}
