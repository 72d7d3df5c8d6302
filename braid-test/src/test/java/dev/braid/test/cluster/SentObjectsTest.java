package dev.braid.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.test.TestCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Elements and results are equal to their originals after serialization. */
class SentObjectsTest {

    private record File(Path path, Optional<String> owner) implements java.io.Serializable {}

    static List<Object> objects() {
        Map<String, Integer> sizes = new LinkedHashMap<>(Map.of("a", 1));
        return List.of(
                "text",
                "half a pair: \ud83d",
                "",
                17,
                Integer.MIN_VALUE,
                18L,
                0.5,
                -0.0,
                true,
                'c',
                new ArrayList<>(List.of(1, 2, 3)).subList(1, 3),
                sizes.keySet(),
                sizes.entrySet(),
                sizes.entrySet().iterator().next(),
                Path.of("logs", "today.txt"),
                latin1Path(),
                latin1Path().subpath(0, 2),
                Optional.of(Path.of("/")),
                Optional.empty(),
                new Outcome.Success<>("a", 2),
                List.of(new Outcome.Success<>(null)),
                new File(Path.of("x"), Optional.of("root")));
    }

    /** Returns a path whose name is not valid UTF-8. {@code Files.list} can return such paths. */
    private static Path latin1Path() {
        return Path.of(URI.create("file:///archive/caf%E9.txt"));
    }

    @ParameterizedTest
    @MethodSource("objects")
    void an_object_survives_a_round_trip(Object object) throws InterruptedException {
        List<Object> results = FanOut.limit(1).on(TestCluster.of("a")).map(List.of(object), element -> element);

        assertThat(results).containsExactly(object);
        boolean isView = object instanceof Collection || object instanceof Map.Entry;
        assertThat(results.getFirst()).hasSameClassAs(isView ? results.getFirst() : object);
    }

    @Test
    void the_values_view_of_a_map_arrives_as_a_list() throws InterruptedException {
        List<Collection<Integer>> results =
                FanOut.limit(1).on(TestCluster.of("a")).map(List.of(new HashMap<>(Map.of("a", 1))), HashMap::values);

        assertThat(results).containsExactly(List.of(1));
    }
}
