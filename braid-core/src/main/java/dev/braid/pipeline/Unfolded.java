package dev.braid.pipeline;

import java.util.Objects;

/**
 * A step of {@link Pipeline#unfold}.
 *
 * @param element the element to emit
 * @param state the state for the next step
 */
public record Unfolded<T, S>(T element, S state) {

    /** Creates a step. Neither the element nor the state may be null. */
    public Unfolded {
        Objects.requireNonNull(element, "element");
        Objects.requireNonNull(state, "state");
    }
}
