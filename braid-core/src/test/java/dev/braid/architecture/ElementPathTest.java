package dev.braid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** On its way to user code, an element passes through each layer once, as the architecture page describes. */
class ElementPathTest {

    private final Map<String, List<String>> layers = new ConcurrentHashMap<>();

    @Test
    void map_reads_an_iterator_in_the_crew_and_calls_the_function_from_the_run() throws InterruptedException {
        List<Integer> results = FanOut.limit(1).map(source(), element -> probe("function", element));

        assertThat(results).containsExactly(1);
        assertThat(layers.get("source")).containsExactly("crew");
        assertThat(layers.get("function")).containsExactly("crew", "run");
    }

    @Test
    void a_pipeline_with_a_parallel_stage_never_returns_to_a_layer() throws InterruptedException {
        Pipeline.from(source()).parallel(FanOut.limit(1), element -> probe("function", element)).forEach(element -> probe("sink", element));

        assertThat(layers.get("source")).containsExactly("crew", "pipeline");
        assertThat(layers.get("function")).containsExactly("crew", "run", "pipeline");
        assertThat(layers.get("sink")).containsExactly("crew", "run", "pipeline");
    }

    private Iterator<Integer> source() {
        return Stream.of(1).map(element -> probe("source", element)).iterator();
    }

    /** Records the layers on the stack, outermost first. A layer appears again if the stack has returned to it. */
    @CanIgnoreReturnValue
    private int probe(String place, int element) {
        List<String> path = new ArrayList<>();
        StackWalker.getInstance().forEach(frame -> {
            String[] names = frame.getClassName().replace(".internal.", ".").split("\\.", -1);
            boolean isLayer = frame.getClassName().startsWith("dev.braid.") && !names[2].equals("architecture");
            if (isLayer && (path.isEmpty() || !path.getFirst().equals(names[2]))) {
                path.addFirst(names[2]);
            }
        });
        layers.put(place, path);
        return element;
    }
}
