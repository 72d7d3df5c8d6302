package dev.braid.engine;

import dev.braid.TaskConsumer;
import java.io.Serializable;

/**
 * A task function that runs on a cluster member and returns no result. The serialization rules of {@link RemoteFunction} apply.
 *
 * @param <T> the element type, which must be serializable
 * @param <X> the type of exception that the function may throw, in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface RemoteConsumer<T, X extends Exception> extends TaskConsumer<T, X>, Serializable {}
