package dev.braid.engine;

import dev.braid.TaskFunction;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A task function that runs on a cluster member and returns a result. You can pass a lambda or a method reference without a cast, but
 * everything that it captures must be {@link Serializable}.
 *
 * <p>Prefer method references, which members resolve by name. A lambda is identified by a compiler-generated number. After the enclosing
 * class changes, that number may refer to a different lambda. Members with a different version of that class are therefore skipped, and a
 * warning is logged.
 *
 * <p>If one class refers to the same method for different element types, Java deserializes all these references with the types of the first
 * reference (JDK-8208752). A call whose reference would get the wrong type throws an {@link dev.braid.EngineException} before it sends
 * anything. In that case, use a lambda or a separate method for each type.
 *
 * @param <T> the element type, which must be serializable
 * @param <R> the result type, which must be serializable; results may be null
 * @param <X> the type of exception that the function may throw, in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface RemoteFunction<T, R extends @Nullable Object, X extends Exception> extends TaskFunction<T, R, X>, Serializable {}
