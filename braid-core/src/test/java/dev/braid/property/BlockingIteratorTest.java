package dev.braid.property;

import static dev.braid.property.Samples.UNLIMITED;
import static dev.braid.property.Samples.map;
import static dev.braid.property.Samples.task;
import static dev.braid.property.Samples.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.property.Tree.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays a fixed tree whose iterator blocks while a worker claims a batch of tasks. */
@Tag("slow")
class BlockingIteratorTest {

    /**
     * A worker that claimed several tasks held a reservation for them while it waited in the iterator. A spare worker found no task, ended,
     * and before that started the next spare because of the reservation, and so on while the source waited: a million threads in three
     * seconds. Each start went to the carrier's own queue, which therefore never became empty, so that threads resumed from elsewhere, such
     * as the one in the source, never ran. As many such runs as there are carriers stopped all virtual threads for good.
     */
    @Test
    void P4_a_blocked_iterator_does_not_cause_endless_thread_starts() {
        var waiting = new Source(Source.Kind.ITERATOR, Source.Behavior.SLEEPS, 1);

        Trace trace = Player.play(tree(map(UNLIMITED.withBatchSize(2), waiting, task()), 0));

        assertThat(trace.violations()).isEmpty();
    }
}
