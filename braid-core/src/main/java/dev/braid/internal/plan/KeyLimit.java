package dev.braid.internal.plan;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Limits how many tasks with equal keys run at once. */
public record KeyLimit(Function<Object, ? extends @Nullable Object> key, int limit) {}
