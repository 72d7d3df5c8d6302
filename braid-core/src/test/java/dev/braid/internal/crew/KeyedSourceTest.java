package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.internal.crew.KeyedSource.KeyedTask;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyedSourceTest {

    private final BareWorker worker = new BareWorker();

    @Test
    void a_task_whose_key_has_a_free_slot_overtakes_others_and_keeps_its_index() throws Throwable {
        KeyedSource source = source("a1", "a2", "b1");

        KeyedTask first = claimTask(source);
        KeyedTask other = claimTask(source);

        assertThat(first.task()).isEqualTo("a1");
        assertThat(other.task()).isEqualTo("b1");
        assertThat(other.index()).isEqualTo(2);
        assertThat(worker.index()).isEqualTo(2);
        assertThat(claim(source)).isEqualTo(Claim.NOT_NOW);
        assertThat(source.exhausted()).as("exhausted() while a task is deferred").isFalse();
        assertThat(source.available()).isZero();

        assertThat(source.onEnded(first)).as("onEnded() must report that the deferred task is ready").isTrue();

        assertThat(source.available()).isEqualTo(1);
        KeyedTask last = claimTask(source);
        assertThat(last.task()).isEqualTo("a2");
        assertThat(worker.index()).isEqualTo(1);
        assertThat(source.exhausted()).isTrue();
        assertThat(claim(source)).isEqualTo(Claim.NONE);
    }

    @Test
    void deferred_tasks_are_claimed_first_and_keep_their_order_within_a_key() throws Throwable {
        Object[] tasks = {"a1", "a2", "a3", "b1", "a4", "b2", "c1"};
        var source = new KeyedSource(new ListSource(Arrays.asList(tasks)), KeyedSourceTest::letter, _ -> 1, 4);
        KeyedTask a1 = claimTask(source);
        KeyedTask b1 = claimTask(source);
        assertThat(b1.task()).isEqualTo("b1");

        source.onEnded(a1);
        KeyedTask a2 = claimTask(source);
        assertThat(a2.task()).isEqualTo("a2");
        assertThat(claimTask(source).task()).as("the next task from the underlying source").isEqualTo("c1");
        source.onEnded(b1);
        source.onEnded(a2);
        assertThat(claimTask(source).task()).as("the deferred task that became ready first").isEqualTo("b2");
        KeyedTask a3 = claimTask(source);
        assertThat(a3.task()).isEqualTo("a3");
        source.onEnded(a3);
        assertThat(claimTask(source).task()).isEqualTo("a4");
    }

    @Test
    void P8_the_number_of_deferred_tasks_never_exceeds_the_window() throws Throwable {
        var pulled = new ArrayList<String>();
        Iterator<String> tasks = IntStream.iterate(0, i -> i + 1).mapToObj(i -> "a" + i).peek(pulled::add).iterator();
        var source = new KeyedSource(new IteratorSource(tasks), KeyedSourceTest::letter, _ -> 1, 3);

        KeyedTask first = claimTask(source);
        assertThat(pulled).hasSize(1);
        assertThat(claim(source)).isEqualTo(Claim.NOT_NOW);
        assertThat(claim(source)).isEqualTo(Claim.NOT_NOW);
        assertThat(pulled).as("tasks read from the iterator: one running and three deferred").hasSize(4);
        assertThat(source.available()).isZero();

        source.onEnded(first);
        assertThat(source.available()).as("available tasks when one deferred task is ready").isEqualTo(1);
        claimTask(source);
        assertThat(source.available()).as("available tasks when there is room to defer one more").isEqualTo(Long.MAX_VALUE);
        assertThat(claim(source)).isEqualTo(Claim.NOT_NOW);
        assertThat(pulled).hasSize(5);
    }

    @Test
    void P8_keys_without_tasks_are_removed() throws Throwable {
        var source = new KeyedSource(
                new IteratorSource(IntStream.range(0, 10_000).iterator()), task -> task, _ -> 1, 3);

        for (int i = 0; i < 10_000; i++) {
            source.onEnded(claimTask(source));
        }

        assertThat(source.keys()).isLessThanOrEqualTo(1);
    }

    /** A key's only running task finishes while the same key is being computed for the next task, so the key is only briefly unused. */
    @Test
    void P8_a_key_that_is_used_again_is_not_removed() throws Throwable {
        var running = new ArrayList<KeyedTask>();
        var source = new KeyedSource[1];
        source[0] = new KeyedSource(new ListSource(List.of("a1", "a2", "a3")), task -> {
            if (task.equals("a2")) {
                source[0].onEnded(running.getFirst());
            }
            return letter(task);
        }, _ -> 1, 3);
        running.add(claimTask(source[0]));

        assertThat(claimTask(source[0]).task()).isEqualTo("a2");

        assertThat(claim(source[0])).as("a claim while a2 holds the key's only slot").isEqualTo(Claim.NOT_NOW);
    }

    @Test
    void P3_deferred_tasks_are_not_claimed_after_the_source_is_closed() throws Throwable {
        KeyedSource source = source("a1", "a2", "a3");
        KeyedTask first = claimTask(source);
        claim(source);
        source.onEnded(first);

        source.close();

        assertThat(claim(source)).isEqualTo(Claim.NONE);
        assertThat(source.available()).isZero();
        assertThat(source.exhausted()).isTrue();
        assertThat(source.claimed()).as("tasks claimed from the underlying source").isEqualTo(3);
    }

    @Test
    void P3_a_task_is_not_claimed_if_the_source_closes_while_the_key_function_is_running() throws Throwable {
        var source = new KeyedSource[1];
        source[0] = new KeyedSource(new ListSource(List.of("a1", "b1")), task -> {
            source[0].close();
            return task;
        }, _ -> 1, 3);

        assertThat(claim(source[0])).isEqualTo(Claim.NONE);
    }

    /** A task whose key is being computed has left the underlying source, but is not yet in its key's queue. */
    @Test
    void P4_the_source_is_not_exhausted_while_a_key_is_being_computed() throws Throwable {
        var exhausted = new ArrayList<Boolean>();
        var source = new KeyedSource[1];
        source[0] = new KeyedSource(new ListSource(List.of("a1", "a2")), task -> {
            exhausted.add(source[0].exhausted());
            return letter(task);
        }, _ -> 1, 3);

        KeyedTask first = claimTask(source[0]);
        assertThat(claim(source[0])).isEqualTo(Claim.NOT_NOW);

        assertThat(exhausted).containsExactly(false, false);
        source[0].onEnded(first);
        assertThat(claimTask(source[0]).task()).isEqualTo("a2");
        assertThat(source[0].exhausted()).isTrue();
    }

    @Test
    void P4_a_ready_task_can_be_claimed_while_another_worker_is_in_the_key_function() throws Throwable {
        var source = new KeyedSource[1];
        var running = new ArrayList<KeyedTask>();
        var claims = new ArrayList<Claim>();
        source[0] = new KeyedSource(new ListSource(List.of("a1", "a2", "b1")), task -> {
            if (task.equals("b1")) {
                claims.add(claimByAnother(source[0]));
                source[0].onEnded(running.getFirst());
                claims.add(claimByAnother(source[0]));
            }
            return letter(task);
        }, _ -> 1, 3);
        running.add(claimTask(source[0]));

        assertThat(claimTask(source[0]).task()).isEqualTo("b1");

        assertThat(claims).containsExactly(Claim.NOT_NOW, Claim.TASK);
    }

    @Test
    void a_task_whose_key_function_throws_carries_the_exception_and_takes_no_slot() throws Throwable {
        var failure = new IllegalStateException("no key");
        var source = new KeyedSource(new ListSource(List.of("a1", "?", "a2")), task -> {
            if (task.equals("?")) {
                throw failure;
            }
            return letter(task);
        }, _ -> 1, 3);

        claimTask(source);
        KeyedTask running = claimTask(source);
        assertThat(running.failure()).isSameAs(failure);
        assertThat(running.index()).isEqualTo(1);
        assertThat(source.onEnded(running)).isFalse();
        assertThat(claim(source)).isEqualTo(Claim.NOT_NOW);
    }

    @Test
    void tasks_without_a_key_are_not_limited() throws Throwable {
        var source = new KeyedSource(new ListSource(List.of("a1", "a2")), task -> null, _ -> 1, 3);

        assertThat(claimTask(source).task()).isEqualTo("a1");
        assertThat(claimTask(source).task()).isEqualTo("a2");
    }

    @Test
    void an_exception_from_the_underlying_source_propagates_and_leaves_the_source_exhausted() {
        var source = new KeyedSource(new IteratorSource(List.of("a1", "a2").stream()
                .peek(task -> {
                    throw new IllegalStateException(task);
                })
                .iterator()), KeyedSourceTest::letter, _ -> 1, 3);

        assertThat(catchThrowable(() -> claim(source))).hasMessage("a1");
        assertThat(source.exhausted()).isTrue();
    }

    private static KeyedSource source(Object... tasks) {
        return new KeyedSource(new ListSource(Arrays.asList(tasks)), KeyedSourceTest::letter, _ -> 1, 3);
    }

    private static Object letter(Object task) {
        return ((String) task).charAt(0);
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

    private KeyedTask claimTask(KeyedSource source) throws Throwable {
        assertThat(claim(source)).isEqualTo(Claim.TASK);
        return (KeyedTask) worker.task();
    }

    private Claim claim(Source source) throws Throwable {
        worker.end();
        worker.begin();
        return source.claim(worker, 1);
    }
}
