package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.TrackedElement;
import org.jspecify.annotations.Nullable;

/**
 * The current input of a function that may emit any number of elements for it. The function passes the input on if that is the first
 * element that it emits, and may then emit it again. Otherwise it has received the input.
 */
final class ExpandedElement {

    /** Null if the input is not tracked, or has been received. */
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

    /** Returns the element for an object that the function has emitted. */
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

    /** Called when the function emits no more elements for its input. */
    void end() {
        if (input != null) {
            Ownership.release(input);
            input = null;
        }
    }

    /** Called if the function has thrown, and so has received its input. */
    void fail() {
        if (input != null) {
            Ownership.receive(input);
            input = null;
        }
    }
}
