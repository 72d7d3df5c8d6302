package dev.braid.internal.fanin;

import dev.braid.internal.crew.CrewControl;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A fan-in that delivers results while tasks are still running. No task starts while the window of buffered results is full, so the fan-in
 * has to start threads when it frees space.
 */
public abstract class StreamingFanIn<R extends @Nullable Object, A extends @Nullable Object> extends FanIn<R, A> {

    private final Window window;
    private @Nullable CrewControl crew;

    protected StreamingFanIn(Window window) {
        this.window = window;
    }

    @Override
    public void attachCrew(CrewControl crew) {
        this.crew = crew;
    }

    @Override
    public final Window window() {
        return window;
    }

    protected final CrewControl crew() {
        return Objects.requireNonNull(crew);
    }
}
