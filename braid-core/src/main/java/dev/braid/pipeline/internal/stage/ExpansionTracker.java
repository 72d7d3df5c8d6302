package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.TrackedElement;
import org.jspecify.annotations.Nullable;

/**
 * Tracks ownership of the current input of a one-to-many function. If the first element that the function emits is the input itself, the
 * input remains tracked and may be emitted again. Otherwise, the input counts as received by user code.
 */
final class ExpansionTracker {

    /** The current input, or null if it is untracked or user code has received it. */
    private @Nullable TrackedElement input;

    private boolean isPassedOn;

    /** Returns the argument for the function. */
    Object begin(Object element) {
        if (element instanceof TrackedElement tracked) {
            input = tracked;
            isPassedOn = false;
        }
        return Ownership.lend(element);
    }

    /**
     * Converts an object that the function has emitted to a pipeline element. If the object is the tracked input, the element is tracked
     * too.
     */
    Object toElement(Object emitted) {
        if (input == null) {
            return emitted;
        }
        if (input.isPassedOnAs(emitted)) {
            isPassedOn = true;
            return Ownership.share(Ownership.takeBack(input));
        }
        if (!isPassedOn) {
            end();
        }
        return emitted;
    }

    /** Called when the function has finished emitting elements for the current input. */
    void end() {
        if (input != null) {
            Ownership.release(input);
            input = null;
        }
    }

    /** Called if the function has thrown. Its input then counts as received by user code. */
    void fail() {
        if (input != null) {
            Ownership.receive(input);
            input = null;
        }
    }
}
