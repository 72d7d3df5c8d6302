package dev.braid.engine;

import java.io.Serializable;
import java.util.function.Supplier;

/**
 * Identifies a {@link ScopedValue} across JVMs by returning the constant that holds it, as in {@code () -> Request.USER}. A scoped value
 * has no name, only an object identity, so other machines could not otherwise look it up.
 */
@FunctionalInterface
public interface ScopedValueKey extends Supplier<ScopedValue<?>>, Serializable {}
