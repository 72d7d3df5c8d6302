package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class IteratorSourceTest {

    private final BareWorker worker = new BareWorker();

    @Test
    void tasks_are_claimed_in_order_and_the_size_is_known_once_the_iterator_is_exhausted() throws Throwable {
        var source = new IteratorSource(List.of("a", "b").iterator());

        assertThat(source.available()).isEqualTo(Long.MAX_VALUE);
        assertThat(source.size()).isEmpty();
        for (String task : List.of("a", "b")) {
            assertThat(claim(source)).isEqualTo(Claim.TASK);
            assertThat(worker.task()).isEqualTo(task);
        }
        assertThat(worker.index()).isEqualTo(1);
        assertThat(source.exhausted()).isFalse();
        assertThat(claim(source)).isEqualTo(Claim.NONE);
        assertThat(source.exhausted()).isTrue();
        assertThat(source.available()).isZero();
        assertThat(source.claimed()).isEqualTo(2);
        assertThat(source.size()).hasValue(2);
    }

    @Test
    void a_null_element_is_rejected() {
        var source = new IteratorSource(Collections.singletonList(null).iterator());

        assertThatThrownBy(() -> claim(source)).isInstanceOf(NullPointerException.class).hasMessageStartingWith("task 0 is null");
        assertThat(source.exhausted()).isTrue();
        assertThat(source.claimed()).isZero();
        assertThat(source.size()).as("the size must stay unknown, or it would hide the exception").isEmpty();
    }

    @Test
    void P3_closing_the_source_during_next_still_delivers_that_element_but_no_more() throws Throwable {
        var source = new Source[1];
        source[0] = new IteratorSource(new EndlessIterator(() -> {
            source[0].close();
            return "the last";
        }));

        assertThat(claim(source[0])).isEqualTo(Claim.TASK);
        assertThat(claim(source[0])).isEqualTo(Claim.NONE);
        assertThat(source[0].claimed()).isEqualTo(1);
        assertThat(source[0].size()).as("the size must stay unknown, because the iterator may have more elements").isEmpty();
    }

    @Test
    void P3_a_task_supplied_while_the_source_closes_is_dropped() throws Throwable {
        var source = new Source[1];
        source[0] = new IteratorSource(() -> {
            source[0].close();
            return "too late";
        }, null, () -> false);

        assertThat(claim(source[0])).isEqualTo(Claim.NONE);
        assertThat(source[0].claimed()).isZero();
    }

    /**
     * While one worker is using the iterator, a second worker's claim returns without a task, and the source reports that no tasks are
     * available.
     */
    @Test
    void P4_a_worker_does_not_wait_while_another_reads_the_iterator() throws Throwable {
        var claims = new Claim[1];
        var available = new long[1];
        var source = new Source[1];
        source[0] = new IteratorSource(new EndlessIterator(() -> {
            claims[0] = claimByAnother(source[0]);
            available[0] = source[0].available();
            return "task";
        }));

        assertThat(claim(source[0])).isEqualTo(Claim.TASK);

        assertThat(claims[0]).isEqualTo(Claim.NOT_NOW);
        assertThat(available[0]).isZero();
        assertThat(source[0].available()).as("available tasks after the iterator has returned").isEqualTo(Long.MAX_VALUE);
    }

    private static Claim claimByAnother(Source source) {
        var otherWorker = new BareWorker();
        otherWorker.begin();
        try {
            return source.claim(otherWorker, 1);
        } catch (Throwable t) {
            throw new AssertionError(t);
        }
    }

    private Claim claim(Source source) throws Throwable {
        worker.end();
        worker.begin();
        return source.claim(worker, 1);
    }

    private record EndlessIterator(Supplier<String> tasks) implements Iterator<String> {

        @Override
        public boolean hasNext() {
            return true;
        }

        @Override
        public String next() {
            return tasks.get();
        }
    }
}
