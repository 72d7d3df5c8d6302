package dev.braid.internal.fanin;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.crew.CrewListener;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A fan-in that delivers results while tasks are still running. A window bounds how many it buffers, so it has to start threads when it
 * makes room.
 */
public abstract class StreamingFanIn<R extends @Nullable Object, A extends @Nullable Object> extends FanIn<R, A> implements CrewListener {

    private final Window window;
    private @Nullable CrewControl crew;

    protected StreamingFanIn(Window window) {
        this.window = window;
    }

    /** Connects this fan-in to the crew of its run, before the first task. */
    public void attachCrew(CrewControl crew) {
        this.crew = crew;
    }

    public final Window window() {
        return window;
    }

    protected final CrewControl crew() {
        return Objects.requireNonNull(crew);
    }
}
