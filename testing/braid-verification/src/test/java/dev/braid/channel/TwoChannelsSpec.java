package dev.braid.channel;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One state of the two channels of {@link OneChannel} and {@link TwoChannels}, and the effects that are possible in it. Immutable. */
public class TwoChannelsSpec {

    private record State(int capacity, List<String> elements, boolean closed) {

        boolean hasRoom() {
            return !closed && elements.size() < capacity;
        }
    }

    private final State a;
    private final State b;

    TwoChannelsSpec(int capacityOfA, int capacityOfB) {
        this(new State(capacityOfA, List.of(), false), new State(capacityOfB, List.of(), false));
    }

    private TwoChannelsSpec(State a, State b) {
        this.a = a;
        this.b = b;
    }

    /** Returns the state after a call with this effect; null if the effect is impossible here. */
    @Nullable TwoChannelsSpec after(String effect) {
        if (effect.startsWith("-")) {
            return areAllImpossible(effect.substring(1)) ? this : null;
        }
        State state = state(effect);
        State after = state == null ? null : after(state, effect);
        return after == null ? null : effect.startsWith("a") ? new TwoChannelsSpec(after, b) : new TwoChannelsSpec(a, after);
    }

    private @Nullable State state(String effect) {
        return effect.startsWith("a") ? a : effect.startsWith("b") ? b : null;
    }

    private static @Nullable State after(State state, String effect) {
        String element = effect.substring(2);
        List<String> elements = new ArrayList<>(state.elements);
        boolean possible = switch (effect.charAt(1)) {
            case '<' -> state.hasRoom() && elements.add(element);
            case '>' -> elements.indexOf(element) == 0 && elements.remove(element);
            case '!' -> state.closed;
            case '.' -> state.closed && elements.isEmpty();
            default -> effect.charAt(1) == 'x';
        };
        return possible ? new State(state.capacity, elements, state.closed || effect.charAt(1) == 'x') : null;
    }

    /** Whether all of several sends and receives, as in {@code a<b>}, are impossible at once. */
    private boolean areAllImpossible(String operations) {
        for (int i = 0; i < operations.length(); i += 2) {
            State state = operations.charAt(i) == 'a' ? a : b;
            if (state.closed || (operations.charAt(i + 1) == '<' ? state.hasRoom() : !state.elements.isEmpty())) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@code one} may have sent the element that {@code other} received, without a buffer. */
    boolean canMeet(String one, String other) {
        State state = state(one);
        return state != null
                && state.capacity == 0
                && !state.closed
                && one.charAt(1) == '<'
                && other.equals(one.replace('<', '>'));
    }
}
