package dev.braid.pipeline.internal.graph;

import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.stream.GroupRun;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A stage's background task, which runs concurrently with the thread that pulls from the stage. That thread starts the task on the first
 * request for an element, and later joins the task.
 */
public final class StageTask {

    private final OpeningContext opening;
    private final ContextSnapshot snapshot;
    private final Segment inputs;
    private final String name;
    private final Callable<?> body;
    private final Runnable wake;
    private @Nullable GroupRun run;
    private @Nullable Throwable failure;

    /** Set by the task's thread when the task has finished. */
    private volatile boolean ended;

    /**
     * Creates a task without starting it.
     *
     * @param inputs the segment in which the task pulls
     * @param wake called when the task has finished, to wake threads that wait for it
     */
    public StageTask(OpeningContext opening, Segment inputs, String name, Callable<?> body, Runnable wake) {
        this.opening = opening;
        this.snapshot = opening.contextSnapshot();
        this.inputs = inputs;
        this.name = name;
        this.body = () -> {
            try {
                return body.call();
            } finally {
                inputs.end();
            }
        };
        this.wake = wake;
    }

    /** Starts the task, unless it was started before. Does not block. */
    public void startOnce() {
        if (run == null) {
            GroupRun starting = opening.run().newGroup(name, snapshot, List.of(body), this::onEnded);
            run = starting;
            inputs.markStarted();
            starting.start();
        }
    }

    private void onEnded() {
        ended = true;
        wake.run();
    }

    public boolean isEnded() {
        return ended;
    }

    /** Joins the finished task and throws its exception, if any. */
    public void finish() throws Exception {
        GroupRun running = run;
        if (running != null) {
            running.finish();
        }
    }

    /** Cancels and joins the task. */
    public void close(PipelineCloser closing) {
        GroupRun running = run;
        if (running != null) {
            List<Throwable> thrown = running.close();
            closing.addSecondary(thrown);
            failure = thrown.isEmpty() ? failure : thrown.getFirst();
        }
    }

    /**
     * Returns the exception that the task threw, or the exception that prevented the task from running. Returns null if there is neither.
     * Valid only after {@link #close}.
     */
    public @Nullable Throwable failure() {
        return failure;
    }
}
