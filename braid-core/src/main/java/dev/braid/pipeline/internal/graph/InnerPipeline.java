package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.Propagation;
import dev.braid.internal.run.ContextSnapshot;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline that a user's function returned for an element. Like a nested call, it captures the propagated values anew, because the
 * function may have changed them. Most inner pipelines never leave their thread, so that happens on demand. Used by one thread at a time.
 */
final class InnerPipeline {

    private final List<Pull> opened = new ArrayList<>();

    /** Null once the stages are opened. */
    private @Nullable Stage last;

    private @Nullable Propagation propagation;
    private @Nullable ContextSnapshot snapshot;

    InnerPipeline(Stage last) {
        this.last = last;
    }

    /** Returns the stages that have been opened so far. */
    List<Pull> opened() {
        return opened;
    }

    /** Returns what this pipeline propagates in addition to the enclosing one. */
    Propagation propagation() {
        if (propagation == null) {
            propagation = last == null ? Propagation.NONE : PipelinePropagation.ofStages(last);
        }
        return propagation;
    }

    ContextSnapshot snapshot(PipelineRun run) {
        if (last == null) {
            return capture(run); // the values may have changed again since the stages were opened
        }
        if (snapshot == null) {
            snapshot = capture(run);
        }
        return snapshot;
    }

    private ContextSnapshot capture(PipelineRun run) {
        return run.contextSnapshot().captureInner(run.plan(), propagation());
    }

    /** The opened stages may retain this object, so it drops them. Each stage can then be garbage collected on its own. */
    void onOpened() {
        opened.clear();
        last = null;
    }
}
