package dev.braid.internal.stream;

import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.host.Interrupts;
import org.jspecify.annotations.Nullable;

/** The fan-in of {@code stream}, which queues results in completion order for the stream's reader. */
public final class StreamFanIn<V extends @Nullable Object> extends BufferingFanIn<V> implements ResultSource {

    private static final Object NULL = new Object();
    private static final Runnable NOTHING = () -> {};

    private final ResultMapper<V, ?> mapper;

    StreamFanIn(Window window, ResultMapper<V, ?> mapper) {
        super(window, false);
        this.mapper = mapper;
    }

    @Override
    public void onSucceeded(Object task, long index, V value) {
        Object result = mapper.toResult(task, value);
        put(index, result == null ? NULL : result);
    }

    @Override
    public @Nullable Object take() throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        Object next = take(NOTHING, NOTHING);
        return next == NULL ? null : next;
    }
}
