package dev.braid.internal.plan;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes results that are IDs: strings, numbers and UUIDs. An ID stands for something outside the JVM, so undoing one also undoes
 * every equal ID. Any other result is a resource in itself: two equal connections both need closing.
 */
public final class ResultIds {

    private static final Set<Class<?>> TYPES = Set.of(
            String.class, UUID.class, Long.class, Integer.class, Short.class, Byte.class, Double.class, Float.class, BigInteger.class,
            BigDecimal.class);

    private ResultIds() {}

    public static boolean isId(@Nullable Object result) {
        return result != null && TYPES.contains(result.getClass());
    }

    /** Returns whether two results are the same object, or equal IDs. Calls no user code. */
    public static boolean areSame(@Nullable Object one, @Nullable Object other) {
        return one == other || (one != null && isId(one) && one.equals(other));
    }

    /** Returns whether a result is a number so small that the JDK uses one object for it, whichever code has computed it. */
    public static boolean isCachedNumber(Object result) {
        return isId(result) && result instanceof Number number && number.longValue() == number.byteValue();
    }
}
