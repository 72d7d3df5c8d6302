package dev.braid.examples.comparison;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts the application's finished spans. */
@RestController
class SpanCounter implements SpanProcessor {

    private final AtomicLong ended = new AtomicLong();

    @GetMapping("/spans")
    long ended() {
        return ended.get();
    }

    @Override
    public void onEnd(ReadableSpan span) {
        ended.incrementAndGet();
    }

    @Override
    public boolean isEndRequired() {
        return true;
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
        return false;
    }
}
