package dev.braid.internal.plan;

import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes results that are IDs: strings, numbers and UUIDs. An ID refers to something outside the JVM, such as a database row, so a
 * discard action that undoes one ID also undoes every equal ID. The same is true of paths and URIs. However, paths and URIs are not
 * classified as IDs, because two paths or URIs are never equal by coincidence, whereas IDs from different tables can be. Any other result
 * is a resource in itself: two equal connections both need closing.
 */
public final class ResultIds {

    private static final Set<Class<?>> TYPES = Set.of(
            String.class, UUID.class, Long.class, Integer.class, Short.class, Byte.class, Double.class, Float.class, BigInteger.class,
            BigDecimal.class);

    private static final Set<Class<?>> LOCATION_TYPES = Set.of(Path.of("").getClass(), File.class, URI.class);

    private ResultIds() {}

    public static boolean isId(@Nullable Object result) {
        return result != null && TYPES.contains(result.getClass());
    }

    /**
     * Returns whether the result is an ID, a path or a URI. Undoing such a result also undoes every equal result. Comparing such results
     * calls no user code.
     */
    public static boolean isComparedByValue(@Nullable Object result) {
        return isId(result) || (result != null && LOCATION_TYPES.contains(result.getClass()));
    }

    /** Returns whether two results are the same object, or are {@linkplain #isComparedByValue compared by value} and equal. */
    public static boolean areSame(@Nullable Object one, @Nullable Object other) {
        return one == other || (one != null && isComparedByValue(one) && one.equals(other));
    }

    /**
     * Returns a copy of the result if the result is a small number that the JDK caches, and otherwise the result itself. A function cannot
     * obtain the copy by computing the same number. Object identity therefore shows whether a function passed its input through (say, order
     * ID 7) or returned an unrelated but equal number (invoice ID 7).
     */
    @SuppressWarnings({"deprecation", "BoxedPrimitiveConstructor"}) // only the constructors bypass the cache
    public static Object uncached(Object result) {
        return switch (result) {
            case Long number when result == (Object) number.longValue() -> new Long(number);
            case Integer number when result == (Object) number.intValue() -> new Integer(number);
            case Short number when result == (Object) number.shortValue() -> new Short(number);
            case Byte number -> new Byte(number);
            case BigInteger number when result == BigInteger.valueOf(number.longValue()) -> new BigInteger(number.toByteArray());
            case BigDecimal number when result == BigDecimal.valueOf(number.longValue(), number.scale()) ->
                    new BigDecimal(number.unscaledValue(), number.scale());
            default -> result;
        };
    }
}
