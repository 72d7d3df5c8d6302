package dev.braid.internal.fanin;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.host.PartialResult;
import java.util.function.BiConsumer;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/**
 * The fail-fast fan-in for {@code collect}: passes results to a collector in task order.
 *
 * <p>The thread that produces the next result passes it to the collector, followed by any consecutive results that are ready. Other threads
 * only store their results. So one thread at a time uses the collector, and no thread waits for another.
 */
public final class CollectorFanIn<
                V extends @Nullable Object, R extends @Nullable Object, S extends @Nullable Object, C extends @Nullable Object>
        extends StreamingFanIn<V, C> {

    private static final Object NULL = new Object();

    private final ResultMapper<V, R> mapper;
    private final ResultRing results;
    private final Collector<? super R, S, ? extends C> collector;
    private final BiConsumer<S, ? super R> accumulator;
    private final PartialResult<S> container;

    /** Null if there is no concurrency limit, because no thread then waits for a slot. Written before the first task. */
    private @Nullable CollectorWatchdog watchdog;

    public CollectorFanIn(Window window, ResultMapper<V, R> mapper, Collector<? super R, S, ? extends C> collector) {
        super(window);
        this.mapper = mapper;
        this.results = new ResultRing(window);
        this.results.mark(0);
        this.collector = collector;
        this.accumulator = collector.accumulator();
        this.container = new PartialResult<>(collector.supplier().get());
    }

    @Override
    public PartialResult<S> container() {
        return container;
    }

    @Override
    public void attachCrew(CrewControl crew) {
        super.attachCrew(crew);
        if (window().isLimited()) {
            watchdog = new CollectorWatchdog(window(), results, crew);
        }
    }

    @Override
    public void onSucceeded(Object task, long index, V value) {
        R result = mapper.toResult(task, value);
        complete(index, result == null ? NULL : result);
    }

    @Override
    protected void onTolerated(long index) {
        complete(index, ResultRing.LEFT_OUT);
    }

    private void complete(long index, Object result) {
        window().countCompleted();
        if (!results.putUnlessMarked(index, result)) {
            try {
                deliver(index, result);
            } catch (Throwable t) {
                control().fail(t); // the ring's mark was removed and is never set again, so no thread calls the collector after this
            }
        }
    }

    /** Passes the result with this index to the collector, followed by any consecutive results that are ready. */
    private void deliver(long index, Object first) {
        CollectorWatchdog known = watchdog;
        if (known != null && crew().isAtLimit()) {
            known.begin();
        }
        Object next = first;
        for (long at = index; next != null; at++) {
            if (next != ResultRing.LEFT_OUT) {
                @SuppressWarnings("unchecked")
                R value = next == NULL ? null : (R) next;
                accumulator.accept(container.get(), value);
            }
            if (window().countDelivered()) {
                crew().ensureWorkers();
            }
            next = results.takeOrMark(at + 1);
        }
        if (known != null) {
            known.onLeft();
        }
    }

    @Override
    public void onLimitReached() {
        if (watchdog != null) {
            watchdog.begin();
        }
    }

    @Override
    public void stopTimers() {
        if (watchdog != null) {
            watchdog.close();
        }
    }

    @Override
    public C result() {
        return collector.finisher().apply(container.get());
    }
}
