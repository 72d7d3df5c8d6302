package dev.braid.verification.support;

import dev.braid.internal.fanin.FanIn;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A fan-in that counts how often its run was closed, and ignores results. */
public final class CloseCounter extends FanIn<Integer, @Nullable Object> {

    public final AtomicInteger closed = new AtomicInteger();

    @Override
    public void onSucceeded(Object task, long index, Integer value) {}

    @Override
    public void onClosed() {
        closed.incrementAndGet();
    }

    @Override
    public @Nullable Object result() {
        return null;
    }
}
