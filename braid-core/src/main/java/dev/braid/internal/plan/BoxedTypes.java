package dev.braid.internal.plan;

import java.lang.invoke.MethodType;

/** Resolves the classes that users pass to select values by type. */
public final class BoxedTypes {

    private BoxedTypes() {}

    /**
     * Returns the wrapper of a primitive class, or else the class itself. No value is an instance of {@code long.class}, yet that is what
     * {@code Long::class.java} means in Kotlin.
     */
    @SuppressWarnings("unchecked") // long.class is a Class<Long>
    public static <T> Class<T> of(Class<T> type) {
        return type.isPrimitive() ? (Class<T>) MethodType.methodType(type).wrap().returnType() : type;
    }
}
