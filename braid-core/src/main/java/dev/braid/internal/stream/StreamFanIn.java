package dev.braid.internal.stream;

import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.fanin.StreamingFanIn;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.host.Interrupts;
import org.jspecify.annotations.Nullable;

/** The fan-in of {@code stream}, which queues results in completion order for the stream's reader. */
public final class StreamFanIn<V extends @Nullable Object> extends StreamingFanIn<V, @Nullable Object> implements ResultSource {

    private static final Object NULL = new Object();
    private static final Runnable NOTHING = () -> {};

    private final ResultMapper<V, ?> mapper;
    private final ResultBuffer results;

    StreamFanIn(Window window, ResultMapper<V, ?> mapper) {
        super(window);
        this.mapper = mapper;
        this.results = new ResultBuffer(window, false);
    }

    @Override
    public void onSucceeded(Object task, long index, V value) {
        Object result = mapper.toResult(task, value);
        results.put(index, result == null ? NULL : result);
    }

    @Override
    protected void onTolerated(long index) {
        results.leaveOut(index, crew());
    }

    @Override
    public void onIdle() {
        results.wake();
    }

    @Override
    public void onClosed() {
        results.close();
    }

    @Override
    public @Nullable Object take() throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        Object next = results.take(crew(), NOTHING, NOTHING);
        return next == NULL ? null : next;
    }

    @Override
    public @Nullable Object result() {
        return null;
    }
}
