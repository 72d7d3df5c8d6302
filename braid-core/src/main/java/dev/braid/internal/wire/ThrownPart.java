package dev.braid.internal.wire;

import dev.braid.internal.text.SafeText;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One exception, serialized without its cause and suppressed exceptions, which are separate parts. Exceptions in any other field are
 * serialized with this part, because a stand-in would corrupt a field such as a {@code List<HttpException>}.
 *
 * @param object empty if the exception cannot be serialized, in which case {@code problem} gives the reason
 * @param types the names of the exception's class and superclasses, the most specific first
 * @param cause the index of its cause, or {@link #NO_CAUSE}
 * @param suppressed the indexes of its suppressed exceptions
 */
record ThrownPart(Payload object, String problem, ThrownText text, List<String> types, int cause, List<Integer> suppressed) {

    /**
     * The maximum total size of the parts. This limit bounds the overhead for a large exception, and stops the traversal if
     * {@code getCause} keeps creating new exceptions.
     */
    static final int MAX_BYTES = 1 << 20;

    static final int NO_CAUSE = -1;

    /** Takes the place of another part in the serialized exception. */
    record Link(int index) implements Serializable {

        private static final long serialVersionUID = 1;
    }

    /** A placeholder for the exception's stack trace, which is already sent in the {@link ThrownText}. */
    record Stack() implements Serializable {

        private static final long serialVersionUID = 1;
    }

    /**
     * Writes {@code root} followed by its causes and suppressed exceptions, recursively. Returns an empty payload if the serialized parts
     * are too large.
     */
    static Payload writeAll(Throwable root, ThrownText rootText) {
        List<Throwable> all = new ArrayList<>(List.of(root));
        var indexes = new IdentityHashMap<Throwable, Integer>();
        indexes.put(root, 0);
        Function<Throwable, Integer> indexOf = thrown -> indexes.computeIfAbsent(thrown, _ -> {
            all.add(thrown);
            return all.size() - 1;
        });
        var bytes = new ByteStreams.ArrayOutput(2048);
        try (var out = new DataOutputStream(bytes)) {
            for (int i = 0; i < all.size() && bytes.size() <= MAX_BYTES; i++) {
                Throwable thrown = all.get(i);
                write(out, thrown, i == 0 ? rootText : ThrownText.of(thrown), rootText, indexOf);
            }
            return bytes.size() <= MAX_BYTES ? new Payload(bytes.toByteArray()) : Payload.EMPTY;
        } catch (IOException | OutOfMemoryError e) {
            return Payload.EMPTY;
        }
    }

    static List<ThrownPart> readAll(Payload payload, ThrownText rootText) throws IOException {
        var in = new DataInputStream(new ByteStreams.ArrayInput(payload.all(), 0));
        List<ThrownPart> parts = new ArrayList<>();
        while (in.available() > 0) {
            parts.add(new ThrownPart(
                    Payload.read(in), Frames.readText(in), ThrownText.readRelativeTo(rootText, in), Frames.readList(in, Frames::readText),
                    in.readInt(), Frames.readList(in, DataInput::readInt)));
        }
        return parts;
    }

    private static void write(DataOutput out, Throwable thrown, ThrownText text, ThrownText rootText, Function<Throwable, Integer> indexOf)
            throws IOException {
        Throwable cause = SafeText.cause(thrown);
        Throwable[] suppressed = thrown.getSuppressed();
        writeObject(out, thrown, object -> {
            if (object instanceof StackTraceElement[] frames && Arrays.equals(frames, text.frames())) {
                return new Stack();
            }
            boolean isLinked = object != thrown && (object == cause || UnserializablePart.contains(suppressed, object));
            return isLinked ? new Link(indexOf.apply((Throwable) object)) : object;
        });
        text.writeRelativeTo(rootText, out);
        writeTypes(out, thrown);
        out.writeInt(cause == null ? NO_CAUSE : indexOf.apply(cause));
        out.writeInt(suppressed.length);
        for (Throwable other : suppressed) {
            out.writeInt(indexOf.apply(other));
        }
    }

    private static void writeObject(DataOutput out, Throwable thrown, UnaryOperator<Object> substitute) throws IOException {
        Payload object = Payload.EMPTY;
        String problem = "";
        try {
            object = ObjectCodec.writeObject(thrown, substitute);
        } catch (Throwable e) { // the exception's own methods may throw anything
            problem = UnserializablePart.describe(thrown, e, substitute);
        }
        object.write(out);
        Frames.writeText(out, problem);
    }

    private static void writeTypes(DataOutput out, Throwable thrown) throws IOException {
        List<String> types = new ArrayList<>();
        for (Class<?> type = thrown.getClass(); type != Throwable.class; type = type.getSuperclass()) {
            types.add(type.getName());
        }
        out.writeInt(types.size());
        for (String type : types) {
            Frames.writeText(out, type);
        }
    }
}
