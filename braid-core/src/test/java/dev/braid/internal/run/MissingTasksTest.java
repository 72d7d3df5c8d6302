package dev.braid.internal.run;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.crew.Source;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.internal.plan.Policy;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run counts its tasks before returning a result, in case the run has stopped without recording a cause. */
class MissingTasksTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P2_a_run_that_stops_early_without_a_cause_throws_instead_of_returning_a_result(boolean sized) {
        List<Integer> rows = List.of(1, 2, 3, 4);
        Source source = (sized ? TaskInput.of(rows) : TaskInput.of(rows.iterator())).source();
        LocalRun<List<Integer>> run = LocalRun.<Integer, Integer, List<Integer>>create(
                Policy.planOf(FanOut.limit(1)),
                new RunRole.FormCall("map", JoinMode.AT_ONCE, null),
                CurrentContext.node(),
                source,
                row -> {
                    if (row == 2) {
                        source.close();
                    }
                    return row;
                },
                ListFanIn.<Integer>of(source.size()));

        assertThatThrownBy(run::call).isInstanceOf(IllegalStateException.class).hasMessageContaining("stopped after 2 tasks");
    }
}
