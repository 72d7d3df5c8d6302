package dev.braid.internal.wire;

import dev.braid.EngineException;
import dev.braid.internal.host.BraidLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes bytes of users' objects and back: by Java's serialisation, and directly for a few common types, which is many times faster. */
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
     * Creates a codec that reads objects of the classes that {@code loader} finds.
     *
     * @param filter decides which classes are read; null for the filter of the JVM, if it has one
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
            default -> writeObject(value);
        };
    }

    private static Payload writeText(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.UTF_8).equals(text)
                ? tagged(STRING, bytes)
                : writeObject(text); // it has half a surrogate pair, which UTF-8 does not keep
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

    private static Payload writeObject(Object value) throws IOException {
        var bytes = new ByteArrayOutputStream(256);
        bytes.write(OBJECT);
        try (var out = new ObjectWriter(bytes)) {
            out.writeObject(value);
        }
        return new Payload(bytes.toByteArray());
    }

    /** Makes bytes of the result of {@code task}, and says in the exception which part of it cannot be serialised. */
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
            BraidLog.log(Level.WARNING, text, null); // the heap of this machine is the reason
            throw new EngineException(text, e);
        }
    }

    /** Makes bytes of a task, and says in the exception which part of it cannot be serialised. */
    public static Payload writeTask(Supplier<String> task, Object element) {
        try {
            return write(element);
        } catch (IOException | RuntimeException e) {
            throw new EngineException(task.get() + " cannot be sent to other machines: " + UnserializablePart.describe(element, e), e);
        } catch (OutOfMemoryError e) {
            throw new EngineException(task.get() + " cannot be sent to other machines: " + MemoryShortage.ofObject(element), e);
        }
    }

    public @Nullable Object read(Payload payload) throws IOException, ClassNotFoundException {
        return switch (payload.tag()) {
            case NULL -> null;
            case STRING -> new String(payload.content(), StandardCharsets.UTF_8);
            case BYTES -> payload.content();
            case INTEGER -> (int) readNumber(payload);
            case LONG -> readNumber(payload);
            case DOUBLE -> Double.longBitsToDouble(readNumber(payload));
            case BOOLEAN -> readNumber(payload) != 0;
            default -> readObject(payload.contentStream());
        };
    }

    private static long readNumber(Payload payload) {
        return ByteBuffer.wrap(payload.all()).getLong(1);
    }

    private @Nullable Object readObject(InputStream bytes) throws IOException, ClassNotFoundException {
        try (var in = new LoaderInputStream(bytes, loader)) {
            if (filter != null) {
                in.setObjectInputFilter(info -> check(filter, info));
            }
            return in.readObject();
        }
    }

    /** Names a rejected class: its name is in the cause of the exception that the stream throws then, and only there. */
    private static ObjectInputFilter.Status check(ObjectInputFilter filter, ObjectInputFilter.FilterInfo info) {
        ObjectInputFilter.Status status = filter.checkInput(info);
        Class<?> type = info.serialClass();
        if (status == ObjectInputFilter.Status.REJECTED && type != null) {
            throw new IllegalArgumentException("the serialization filter rejects " + type.getName());
        }
        return status;
    }

    /** Finds classes by a given loader: an engine's threads have one of their own. */
    private static final class LoaderInputStream extends ObjectInputStream {

        private final @Nullable ClassLoader loader;

        LoaderInputStream(InputStream in, @Nullable ClassLoader loader) throws IOException {
            super(in);
            this.loader = loader;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws ClassNotFoundException {
            Class<?> primitive = Class.forPrimitiveName(description.getName());
            return primitive == null ? Class.forName(description.getName(), false, loader) : primitive;
        }
    }
}
