package dev.braid.channel;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable model of the channels in {@link OneChannel} and {@link TwoChannels}. The model determines the effects that are possible in
 * each state.
 */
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

    /** Returns the state after a call with the given effect, or null if that effect is impossible in this state. */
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

    /** Returns whether every send and receive in {@code operations}, such as {@code a<b>}, would block in this state. */
    private boolean areAllImpossible(String operations) {
        for (int i = 0; i < operations.length(); i += 2) {
            State state = operations.charAt(i) == 'a' ? a : b;
            if (state.closed || (operations.charAt(i + 1) == '<' ? state.hasRoom() : !state.elements.isEmpty())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the effects {@code one} and {@code other} are a matching send and receive on an open, unbuffered channel. */
    boolean canMeet(String one, String other) {
        State state = state(one);
        return state != null
                && state.capacity == 0
                && !state.closed
                && one.charAt(1) == '<'
                && other.equals(one.replace('<', '>'));
    }
}
