package dev.braid.engine;

import dev.braid.TaskFunction;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The function of a task that runs on another machine, with a result. A lambda or a method reference becomes one by itself; what it uses of
 * the code around it must be {@link Serializable}.
 *
 * <p>A method reference is safer than a lambda: members find it by the name of the method. A lambda is found by a number that the compiler
 * gave it, so members with another version of its class get no tasks.
 *
 * <p>If one class refers to the same method for different element types, Java deserializes all these references as the first
 * (JDK-8208752). A call whose reference would get the wrong type throws an {@link dev.braid.EngineException} before it sends anything. Use
 * a lambda there, or a separate method for each type.
 *
 * @param <T> the elements, which must be serializable
 * @param <R> the results, which must be serializable and may be null
 * @param <X> its exceptions, besides {@link InterruptedException}
 */
@FunctionalInterface
public interface RemoteFunction<T, R extends @Nullable Object, X extends Exception> extends TaskFunction<T, R, X>, Serializable {}
