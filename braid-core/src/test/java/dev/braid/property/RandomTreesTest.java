package dev.braid.property;

import dev.braid.test.internal.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Executes random trees of runs, each generated from its own seed, and checks the guarantees. A failure prints the seed, and the smallest
 * tree found that also fails.
 *
 * <pre>
 *   -Dbraid.property.tries=100000    more trees
 *   -Dbraid.property.seed=42         only the tree for this seed
 * </pre>
 */
class RandomTreesTest {

    private static final Optional<Long> SEED = Optional.ofNullable(Long.getLong("braid.property.seed"));
    private static final int TRIES = Integer.getInteger("braid.property.tries", SEED.isPresent() ? 1 : 2_000);

    /** The maximum number of shrinking steps. It also bounds the number of candidate trees that each step tries. */
    private static final int MAX_SHRINKS = 20_000;

    private static final int GENERATION_SIZE = 1_000;

    @Test
    @Timeout(3_600)
    void P1_to_P10_hold_for_random_trees_of_runs() {
        play(SEED.orElseGet(() -> Seeds.derive("trees")), TRIES);
    }

    static void play(long first, int tries) {
        JqwikSession.run(() -> {
            RandomGenerator<Tree> trees = TreeGenerator.any().generator(GENERATION_SIZE);
            for (long seed = first; seed < first + tries; seed++) {
                Shrinkable<Tree> tree = trees.next(new Random(seed));
                if (!violations(tree).isEmpty()) {
                    throw new AssertionError(report(seed, tree.value(), smallest(tree)));
                }
                JqwikSession.finishTry();
            }
        });
    }

    private static List<String> violations(Shrinkable<Tree> tree) {
        return Player.play(tree.value()).violations();
    }

    /** Shrinks a failing tree until no smaller tree violates a guarantee, and returns the result. */
    private static Tree smallest(Shrinkable<Tree> failing) {
        Shrinkable<Tree> smallest = failing;
        int remaining = MAX_SHRINKS;
        while (remaining > 0) {
            Optional<Shrinkable<Tree>> smaller =
                    smallest.shrink().limit(remaining).filter(tree -> !violations(tree).isEmpty()).findFirst();
            if (smaller.isEmpty()) {
                break;
            }
            smallest = smaller.get();
            remaining -= 1;
        }
        return smallest.value();
    }

    private static String report(long seed, Tree original, Tree smallest) {
        Trace trace = Player.play(smallest);
        return """
                the tree of seed %1$d violates promises; repeat it with -Dbraid.property.seed=%1$d
                %2$s
                the smallest tree:
                %3$s
                what happened:
                %4$s
                the tree of the seed:
                %5$s"""
                .formatted(
                        seed,
                        String.join("\n", trace.violations()),
                        smallest,
                        trace.events().stream().map(Trace.Event::toString).collect(Collectors.joining("\n")),
                        original);
    }
}
