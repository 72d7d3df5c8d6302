package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link ListSource} with sizes below and above the threshold for padding its counter. */
class ListSourceTest {

    private final BareWorker worker = new BareWorker();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 64, 65, 200})
    void each_task_is_claimed_once_in_order(int size) {
        var source = source(size);

        List<Object> given = new ArrayList<>();
        while (claim(source, 1) == Claim.TASK) {
            given.add(worker.task());
        }

        assertThat(given).isEqualTo(IntStream.range(0, size).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 65})
    void the_last_claim_takes_the_remaining_tasks(int size) {
        var source = source(size);

        assertThat(claim(source, size - 1)).isEqualTo(Claim.TASK);
        assertThat(worker.index()).isZero();
        assertThat(source.available()).isEqualTo(1);
        assertThat(source.exhausted()).isFalse();
        assertThat(claim(source, 3)).isEqualTo(Claim.TASK);
        assertThat(worker.index()).isEqualTo(size - 1);
        assertThat(worker.claimed()).isEqualTo(1);
        assertThat(source.available()).isZero();
        assertThat(source.exhausted()).isTrue();
        assertThat(source.claimed()).as("claimed tasks after a claim for more than remained").isEqualTo(size);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 65})
    void P3_a_closed_source_returns_no_task_and_keeps_its_claimed_count(int size) {
        var source = source(size);
        claim(source, 2);

        source.close();

        assertThat(source.claimed()).isEqualTo(2);
        assertThat(claim(source, 1)).isEqualTo(Claim.NONE);
        assertThat(source.exhausted()).isTrue();
        assertThat(source.available()).isZero();
        assertThat(source.claimed()).as("claimed tasks after an unsuccessful claim").isEqualTo(2);
        assertThat(source.size()).hasValue(size);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 65})
    void closing_repeatedly_has_no_effect(int size) {
        var source = source(size);
        claim(source, 2);

        source.close();
        source.close();
        claim(source, 1);
        source.close();

        assertThat(source.claimed()).isEqualTo(2);
        assertThat(claim(source, 1)).isEqualTo(Claim.NONE);
    }

    private static ListSource source(int size) {
        return new ListSource(IntStream.range(0, size).boxed().toList());
    }

    /** Claims tasks for the worker, without running the rest of its previous batch. */
    private Claim claim(ListSource source, int maxTasks) {
        worker.end();
        worker.begin();
        return source.claim(worker, maxTasks);
    }
}
