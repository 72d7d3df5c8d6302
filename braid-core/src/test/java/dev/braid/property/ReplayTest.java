package dev.braid.property;

import static dev.braid.property.TreeFixtures.map;
import static dev.braid.property.TreeFixtures.task;
import static dev.braid.property.TreeFixtures.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.property.Tree.Body;
import dev.braid.property.Tree.End;
import dev.braid.property.Tree.Step;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.Test;

/** Checks that failures are reproducible: the seed determines the tree, the thread schedule and the virtual time. */
class ReplayTest {

    @Test
    void the_same_seed_gives_the_same_tree_and_trace() {
        JqwikSession.run(() -> {
            RandomGenerator<Tree> trees = TreeGenerator.any().generator(1_000);
            for (long seed = 0; seed < 300; seed++) {
                Tree tree = trees.next(new Random(seed)).value();
                Tree again = TreeGenerator.any().generator(1_000).next(new Random(seed)).value();

                assertThat(again).isEqualTo(tree);
                assertThat(Player.play(again).events()).isEqualTo(Player.play(tree).events());
            }
        });
    }

    @Test
    void different_seeds_make_the_same_tasks_complete_in_different_orders() {
        Set<List<Integer>> orders = LongStream.range(0, 1_000)
                .mapToObj(seed -> Player.play(fourTasks(seed)).events().stream()
                        .filter(event -> event.what().startsWith("returns"))
                        .map(Trace.Event::task)
                        .toList())
                .collect(Collectors.toSet());

        assertThat(orders).as("distinct completion orders of four tasks").hasSize(24);
    }

    @Test
    void hours_of_virtual_time_pass_without_waiting() {
        Body sleeper = new Body(Collections.nCopies(100, new Step.Sleep(3_600_000)), End.RETURNS);

        Trace trace = Player.play(tree(map(sleeper), 1));

        // The player cancels the root after an hour, during the first sleep.
        assertThat(trace.events().getLast().nanos()).isEqualTo(3_600_000_000_000L);
    }

    private static Tree fourTasks(long schedule) {
        Body yields = task(new Step.Yield(), new Step.Yield());
        return tree(map(yields, yields, yields, yields), schedule);
    }
}
