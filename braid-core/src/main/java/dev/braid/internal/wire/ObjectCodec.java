package dev.braid.internal.wire;

import dev.braid.EngineException;
import dev.braid.internal.host.BraidLog;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Serializes and deserializes user objects. Uses Java serialization, except that a few common types are encoded directly, which is many
 * times faster.
 */
public final class ObjectCodec {

    private static final byte NULL = 0;
    static final byte OBJECT = 1;
    private static final byte STRING = 2;
    private static final byte INTEGER = 3;
    private static final byte LONG = 4;
    private static final byte BOOLEAN = 5;
    private static final byte DOUBLE = 6;
    private static final byte BYTES = 7;

    private final @Nullable ClassLoader loader;
    private final @Nullable ObjectInputFilter filter;

    /**
     * Creates a codec that resolves classes with {@code loader}.
     *
     * @param filter applies in addition to the JVM's filter; null for none
     */
    public ObjectCodec(@Nullable ClassLoader loader, @Nullable ObjectInputFilter filter) {
        this.loader = loader;
        this.filter = filter;
    }

    public static Payload write(@Nullable Object value) throws IOException {
        return switch (value) {
            case null -> new Payload(new byte[] {NULL});
            case String text -> writeText(text);
            case byte[] bytes -> tagged(BYTES, bytes);
            case Integer number -> writeNumber(INTEGER, number);
            case Long number -> writeNumber(LONG, number);
            case Double number -> writeNumber(DOUBLE, Double.doubleToRawLongBits(number));
            case Boolean flag -> writeNumber(BOOLEAN, flag ? 1 : 0);
            default -> writeObject(value, UnaryOperator.identity());
        };
    }

    private static Payload writeText(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8).equals(text)
                ? tagged(STRING, bytes)
                : writeObject(text, UnaryOperator.identity()); // UTF-8 cannot represent an unpaired surrogate
    }

    private static Payload tagged(byte tag, byte[] content) {
        byte[] all = new byte[content.length + 1];
        all[0] = tag;
        System.arraycopy(content, 0, all, 1, content.length);
        return new Payload(all);
    }

    private static Payload writeNumber(byte tag, long number) {
        return new Payload(ByteBuffer.allocate(1 + Long.BYTES).put(tag).putLong(number).array());
    }

    static Payload writeObject(Object value, UnaryOperator<Object> substitute) throws IOException {
        var bytes = new ByteStreams.ArrayOutput(256);
        bytes.write(OBJECT);
        try (var out = new ObjectWriter(bytes, substitute)) {
            out.writeChecked(value);
        }
        return new Payload(bytes.toByteArray());
    }

    /** Serializes the result of {@code task}. If that fails, the exception identifies the part that cannot be serialized. */
    public static Payload writeResult(Supplier<String> task, @Nullable Object result) {
        try {
            return write(result);
        } catch (IOException | RuntimeException e) {
            throw new EngineException(
                    "the result of " + task.get() + " cannot be sent to the caller: "
                            + UnserializablePart.describe(Objects.requireNonNull(result), e),
                    e);
        } catch (OutOfMemoryError e) {
            String text = "the result of " + task.get() + " cannot be sent to the caller: " + MemoryShortage.ofObject(result);
            BraidLog.log(Level.WARNING, text, null); // log it here too, because this machine's heap is the problem
            throw new EngineException(text, e);
        }
    }

    /** Serializes a task's element. If that fails, the exception identifies the part that cannot be serialized. */
    public static Payload writeTask(Supplier<String> task, Object element) {
        try {
            return write(element);
        } catch (IOException | RuntimeException e) {
            throw new EngineException(task.get() + " cannot be sent to other machines: " + UnserializablePart.describe(element, e), e);
        } catch (OutOfMemoryError e) {
            throw new EngineException(task.get() + " cannot be sent to other machines: " + MemoryShortage.ofObject(element), e);
        }
    }

    /** Reads an object, and throws a {@link RejectedObjectException} if a filter rejects it. */
    public @Nullable Object read(Payload payload) throws IOException, ClassNotFoundException {
        return switch (payload.tag()) {
            case NULL -> null;
            // Do not pass String.class to the filters. This matches the behavior of ObjectInputStream.
            case STRING -> new String(filtered(payload, null).content(), StandardCharsets.UTF_8);
            case BYTES -> filtered(payload, byte[].class).content();
            case INTEGER -> (int) readNumber(filtered(payload, Integer.class));
            case LONG -> readNumber(filtered(payload, Long.class));
            case DOUBLE -> Double.longBitsToDouble(readNumber(filtered(payload, Double.class)));
            case BOOLEAN -> readNumber(filtered(payload, Boolean.class)) != 0;
            default -> readObject(payload, UnaryOperator.identity());
        };
    }

    /** Applies the filters to a class and its superclasses, as an {@code ObjectInputStream} would. */
    void checkClass(Class<?> type) throws RejectedObjectException {
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            ObjectReader.checkValue(filter, each, -1, 0);
        }
    }

    Payload filtered(Payload payload, @Nullable Class<?> type) throws RejectedObjectException {
        ObjectReader.checkValue(filter, type, type == byte[].class ? payload.size() - 1 : -1, payload.size());
        return payload;
    }

    private static long readNumber(Payload payload) {
        return ByteBuffer.wrap(payload.all()).getLong(1);
    }

    @Nullable Object readObject(Payload payload, UnaryOperator<Object> substitute) throws IOException, ClassNotFoundException {
        try (var in = new ObjectReader(payload.contentStream(), loader, filter, substitute)) {
            return in.readFiltered();
        }
    }
}
