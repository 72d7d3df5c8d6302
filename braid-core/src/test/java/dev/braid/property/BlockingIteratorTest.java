package dev.braid.property;

import static dev.braid.property.TreeFixtures.UNLIMITED;
import static dev.braid.property.TreeFixtures.map;
import static dev.braid.property.TreeFixtures.task;
import static dev.braid.property.TreeFixtures.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.property.Tree.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Executes a fixed tree of runs whose iterator blocks while a worker claims a batch of tasks. */
@Tag("slow")
class BlockingIteratorTest {

    /**
     * A worker that claims several tasks keeps them reserved while it blocks in the iterator. A spare worker that finds no task must not
     * start another spare because of that reservation, or the chain would create about a million threads in three seconds. Each new thread
     * would go to the carrier's local queue, so that queue would never drain. Threads woken from elsewhere, including the thread in the
     * iterator, would then starve. One such run per carrier would stall all virtual threads permanently.
     */
    @Test
    void P4_a_blocked_iterator_does_not_cause_endless_thread_starts() {
        var waiting = new Source(Source.Kind.ITERATOR, Source.Behavior.SLEEPS, 1);

        Trace trace = Player.play(tree(map(UNLIMITED.withBatchSize(2), waiting, task()), 0));

        assertThat(trace.violations()).isEmpty();
    }
}
