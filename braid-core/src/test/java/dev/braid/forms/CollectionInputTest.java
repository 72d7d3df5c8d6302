package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests calls whose input is a collection. */
class CollectionInputTest {

    @Test
    void P1_changing_the_collection_during_the_call_does_not_change_the_tasks() {
        Stream<UnaryOperator<List<Integer>>> views = Stream.of(list -> list, Collections::unmodifiableList, list -> list.subList(0, 4));

        assertThat(views).allSatisfy(view -> {
            List<Integer> known = new ArrayList<>(List.of(1, 2, 3, 4));
            assertThat(FanOut.limit(1).map(view.apply(known), i -> {
                        Collections.fill(known, 0);
                        return i;
                    }))
                    .containsExactly(1, 2, 3, 4);
        });
    }

    @Test
    void a_null_task_in_an_unmodifiable_list_is_rejected_with_its_index() {
        List<Integer> tasks = Stream.concat(Stream.of(1, 2), Arrays.asList((Integer) null).stream()).toList();

        assertThatThrownBy(() -> FanOut.limit(2).map(tasks, i -> i))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("tasks[2] is null; a task must not be null");
    }
}
