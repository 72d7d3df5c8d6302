package dev.braid.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcomes;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code state = policy.map(state, step)} can be repeated forever. */
class RepeatedMapTest {

    private static final FanOut POLICY = FanOut.limit(1);

    enum Round {
        MAP,
        WRAPPED,
        OUTCOMES,
        QUORUM;

        Map<String, byte[]> next(Map<String, byte[]> state) throws InterruptedException {
            return switch (this) {
                case MAP -> POLICY.map(state, byte[]::clone);
                case WRAPPED -> Collections.synchronizedMap(POLICY.map(state, byte[]::clone));
                case OUTCOMES -> Outcomes.successes(POLICY.outcomes(state, byte[]::clone));
                case QUORUM -> POLICY.quorum(state.size(), state, byte[]::clone);
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void P8_a_result_does_not_retain_earlier_results(Round round) throws InterruptedException {
        Map<String, byte[]> first = Map.of("east", new byte[1], "west", new byte[1]);
        for (Map<String, byte[]> input : List.of(first, new TreeMap<>(first), Collections.unmodifiableMap(first))) {
            Map<String, byte[]> state = round.next(input);
            var early = new WeakReference<>(state.get("east"));
            for (int i = 0; i < 10; i++) {
                state = round.next(state);
            }

            for (int i = 0; i < 100 && !early.refersTo(null); i++) {
                System.gc();
            }

            assertThat(early.get()).isNull();
            assertThat(state).containsOnlyKeys("east", "west");
        }
    }

    @Test
    void many_rounds_do_not_overflow_the_stack() throws InterruptedException {
        Map<String, Integer> cursors = Map.of("east", 0);
        for (int round = 0; round < 20_000; round++) {
            cursors = POLICY.map(cursors, cursor -> cursor + 1);
        }

        assertThat(cursors).containsEntry("east", 20_000).doesNotContainKey("north");
    }
}
