package dev.braid.internal.plan;

import java.lang.invoke.MethodType;

/** Resolves the classes that users pass to select values by type. */
public final class BoxedTypes {

    private BoxedTypes() {}

    /**
     * Returns the wrapper class if {@code type} is primitive, and otherwise {@code type} itself. This is needed because Kotlin's
     * {@code Long::class.java} evaluates to {@code long.class}, which has no instances.
     */
    @SuppressWarnings("unchecked") // long.class is a Class<Long>
    public static <T> Class<T> of(Class<T> type) {
        return type.isPrimitive() ? (Class<T>) MethodType.methodType(type).wrap().returnType() : type;
    }
}
