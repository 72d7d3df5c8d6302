package dev.braid.engine;

import java.io.Serializable;
import java.util.function.Supplier;

/**
 * Identifies a {@link ScopedValue} across JVMs by returning the constant that holds it, as in {@code () -> Request.USER}. Other JVMs need
 * this key to look up the scoped value, which has an object identity but no name.
 */
@FunctionalInterface
public interface ScopedValueKey extends Supplier<ScopedValue<?>>, Serializable {}
