package dev.braid.cli.otlp;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Captures the run's span, which is always the first span to start. */
final class RootSpan implements SpanProcessor {

    private final AtomicReference<@Nullable ReadWriteSpan> first = new AtomicReference<>();

    /** Returns the span; empty if it has not started or is not recorded. */
    Optional<ReadWriteSpan> get() {
        return Optional.ofNullable(first.get());
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {
        first.compareAndSet(null, span);
    }

    @Override
    public boolean isStartRequired() {
        return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {}

    @Override
    public boolean isEndRequired() {
        return false;
    }
}
