package dev.braid.internal.wire;

import dev.braid.internal.text.SafeText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why an object cannot be serialized. The JDK's exception names only the offending object's class. This class also finds the
 * field or lambda that holds that object.
 */
final class UnserializablePart extends ObjectWriter {

    /**
     * The objects visited so far, in order, ending with the unserializable object. Each object comes after the object that references it.
     */
    private final List<Object> reached = new ArrayList<>();

    private UnserializablePart(UnaryOperator<Object> substitute) throws IOException {
        super(OutputStream.nullOutputStream(), substitute);
    }

    /** Describes the part of {@code root} that cannot be serialized. Returns the text of {@code thrown} if no such part is found. */
    static String describe(Object root, Throwable thrown) {
        return describe(root, thrown, UnaryOperator.identity());
    }

    static String describe(Object root, Throwable thrown, UnaryOperator<Object> substitute) {
        List<Object> reached = List.of();
        try (var stream = new UnserializablePart(substitute)) {
            reached = stream.reached;
            stream.writeObject(root);
        } catch (Throwable e) { // expected: the original failure has been reproduced
            if (isFound(reached)) {
                return describe(reached);
            }
        }
        return SafeText.of(thrown);
    }

    private static boolean isFound(List<Object> reached) {
        return !reached.isEmpty() && !(reached.getLast() instanceof Serializable);
    }

    private static String describe(List<Object> reached) {
        Object part = reached.getLast();
        Object held = part;
        String name = part.getClass().getName() + " is not serializable";
        for (Object holder : reached.reversed()) {
            if (holder instanceof Object[] array && contains(array, held)) {
                // The array holds a collection's elements or a lambda's captured arguments. An array has no name, so look for the object
                // that holds the array.
                held = array;
            } else if (holder instanceof SerializedLambda lambda && captures(lambda, held)) {
                return name + "; the function in " + className(lambda.getCapturingClass()) + " captures it";
            } else {
                String field = fieldOf(holder, held);
                if (field != null) {
                    return name + "; it is in the field " + field + " of " + holder.getClass().getName();
                }
            }
        }
        return name;
    }

    static String className(String internalName) {
        return internalName.replace('/', '.');
    }

    static boolean contains(Object[] array, Object wanted) {
        for (Object element : array) {
            if (element == wanted) {
                return true;
            }
        }
        return false;
    }

    private static boolean captures(SerializedLambda lambda, Object wanted) {
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            if (lambda.getCapturedArg(i) == wanted) {
                return true;
            }
        }
        return wanted instanceof Object[]; // the array of captured objects itself
    }

    private static @Nullable String fieldOf(Object holder, Object wanted) {
        for (Class<?> type = holder.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers()) && holds(field, holder, wanted)) {
                    return field.getName();
                }
            }
        }
        return null;
    }

    private static boolean holds(Field field, Object holder, Object wanted) {
        try {
            return field.trySetAccessible() && field.get(holder) == wanted;
        } catch (IllegalAccessException e) {
            return false;
        }
    }

    @Override
    protected Object replaceObject(Object object) {
        if (!isFound(reached)) { // stop recording after the culprit, because the stream then serializes its own exception
            reached.add(super.replaceObject(object));
        }
        return super.replaceObject(object);
    }
}
