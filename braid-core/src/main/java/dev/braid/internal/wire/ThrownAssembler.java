package dev.braid.internal.wire;

import dev.braid.internal.context.ExceptionNote;
import dev.braid.internal.text.SafeText;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds an exception from its {@link ThrownPart}s. A part that cannot be read is replaced by an instance of its nearest JDK superclass,
 * so that retry rules and checks of a cause's type still match. If no superclass is suitable, the replacement is an
 * {@link dev.braid.EngineException}.
 *
 * <p>Setting an unserializable field to null would keep the exact class, but would break every method and retry rule that reads the field.
 */
final class ThrownAssembler {

    private final List<ThrownPart> parts;
    private final ObjectCodec codec;
    private final Set<Integer> started = new HashSet<>();
    private final Map<Integer, Throwable> finished = new HashMap<>();

    private ThrownAssembler(List<ThrownPart> parts, ObjectCodec codec) {
        this.parts = parts;
        this.codec = codec;
    }

    static Throwable assemble(Payload parts, ThrownText rootText, ObjectCodec codec) throws IOException {
        return new ThrownAssembler(ThrownPart.readAll(codec.filtered(parts, null), rootText), codec).get(0);
    }

    private Throwable get(int index) {
        if (started.add(index)) {
            finished.put(index, build(parts.get(index)));
        }
        Throwable thrown = finished.get(index);
        return thrown != null ? thrown : standIn(parts.get(index), "circular reference", null);
    }

    private Throwable build(ThrownPart part) {
        Throwable cause = part.cause() == ThrownPart.NO_CAUSE ? null : get(part.cause());
        List<Throwable> suppressed = part.suppressed().stream().map(this::get).toList();
        String problem = part.problem();
        if (!part.object().isEmpty()) {
            try {
                Object object = codec.readObject(part.object(), read -> resolve(read, part));
                if (object instanceof Throwable thrown && isIntact(thrown, part)) {
                    return thrown;
                }
                problem = "its message or cause would have changed";
            } catch (Throwable e) { // the exception's own methods may throw anything
                problem = SafeText.of(e);
            }
        }
        Throwable standIn = standIn(part, problem, cause);
        suppressed.forEach(standIn::addSuppressed);
        return standIn;
    }

    private Object resolve(Object read, ThrownPart part) {
        if (read instanceof ThrownPart.Stack) {
            return part.text().frames();
        }
        return read instanceof ThrownPart.Link(int index) ? get(index) : read;
    }

    /**
     * Returns whether the deserialized exception has kept its message and cause. An exception may cast its cause or derive its message from
     * the cause. Either operation can go wrong if the cause is a stand-in.
     */
    private static boolean isIntact(Throwable thrown, ThrownPart part) {
        return part.text().matchesMessage(thrown) && (thrown.getCause() == null) == (part.cause() == ThrownPart.NO_CAUSE);
    }

    private Throwable standIn(ThrownPart part, String problem, @Nullable Throwable cause) {
        for (String name : part.types()) {
            try {
                Class<?> type = Class.forName(name, false, ClassLoader.getPlatformClassLoader());
                if (isSpecificJdkType(type)) {
                    codec.checkClass(type);
                    Throwable standIn = construct(type.asSubclass(Throwable.class), part.text().message(), cause);
                    if (part.text().matchesMessage(standIn)) {
                        standIn.addSuppressed(new ReplacementNote("replaces " + part.text().explain(problem)));
                        return part.text().restoreStack(standIn);
                    }
                }
            } catch (ReflectiveOperationException | RejectedObjectException | RuntimeException | LinkageError _) {
                // The next superclass may work.
            }
        }
        return part.text().standIn(problem, cause);
    }

    /**
     * Returns whether {@code type} is a JDK class other than {@code RuntimeException} and its superclasses. The loader must be checked,
     * because the platform class loader also finds classes in the application's named modules.
     */
    private static boolean isSpecificJdkType(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return (loader == null || loader == ClassLoader.getPlatformClassLoader()) && !type.isAssignableFrom(RuntimeException.class);
    }

    private static Throwable construct(Class<? extends Throwable> type, @Nullable String message, @Nullable Throwable cause)
            throws ReflectiveOperationException {
        for (Constructor<?> constructor : type.getConstructors()) {
            Class<?>[] parameters = constructor.getParameterTypes();
            if (parameters.length == 2 && parameters[0] == String.class && Throwable.class.isAssignableFrom(parameters[1])
                    && (cause == null || parameters[1].isInstance(cause))) {
                return type.cast(constructor.newInstance(message, cause));
            }
        }
        Throwable thrown = type.getConstructor(String.class).newInstance(message);
        return cause == null ? thrown : thrown.initCause(cause);
    }

    /**
     * Identifies the original exception that a stand-in replaces. This note is attached as a suppressed exception, so that the stand-in can
     * keep the original message.
     */
    private static final class ReplacementNote extends ExceptionNote {

        private static final long serialVersionUID = 1;

        ReplacementNote(String message) {
            super(message);
        }
    }
}
