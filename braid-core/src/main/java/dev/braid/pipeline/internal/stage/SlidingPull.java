package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.TrackedElement;
import dev.braid.pipeline.internal.graph.Truncation;
import java.util.ArrayDeque;
import java.util.List;

/** Emits a sliding window of the last {@code size} elements for each new element. Emits nothing until the first window is full. */
public final class SlidingPull extends FusedPull {

    private final Truncation truncation;
    private final int size;
    private final ArrayDeque<Object> last = new ArrayDeque<>();

    /** Whether any element so far was tracked. */
    private boolean hasTracked;

    private SlidingPull(OpeningContext opening, Stage input, Truncation truncation, int size) {
        super(opening.withTruncation(truncation).open(input));
        this.truncation = truncation;
        this.size = size;
    }

    public static Stage of(Stage input, int size) {
        ArgumentChecks.atLeastOne(size, "sliding", "the window size");
        return StageDescription.of(
                "sliding " + size, input, (opening, _) -> new SlidingPull(opening, input, opening.newTruncation(), size));
    }

    @Override
    public Object next() throws Exception {
        while (true) {
            Object next = upstream.next();
            if (next == Signal.END && hasTracked && last.size() < size && truncation.isInputComplete()) {
                last.forEach(Ownership::skip); // too few elements for a window
            }
            if (next instanceof Signal) {
                return next;
            }
            last.add(next);
            hasTracked |= next instanceof TrackedElement;
            if (last.size() > size) {
                Ownership.release(last.remove());
            }
            if (last.size() == size) {
                return emit(hasTracked ? Ownership.shareInList(last) : List.copyOf(last));
            }
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        last.forEach(closing::release);
        super.close(closing);
    }

    @Override
    public int waiting() {
        return last.size();
    }
}
