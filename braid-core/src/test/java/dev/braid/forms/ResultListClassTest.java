package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Results are returned in a standard JDK list. JSON caches with default typing store a list's class, and could not instantiate a
 * Braid-specific class when deserializing.
 */
class ResultListClassTest {

    static Stream<List<?>> lists() throws InterruptedException {
        FanOut policy = FanOut.limit(2);
        List<String> items = List.of("tea", "rice", "honey");
        return Stream.of(
                policy.map(items, String::length),
                policy.map(items.iterator(), String::length),
                policy.map(List.<String>of(), String::length),
                policy.outcomes(List.<String>of(), String::length),
                policy.quorum(2, items, String::length));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void a_list_of_results_is_a_standard_unmodifiable_list(List<?> results) {
        assertThat(results).hasSameClassAs(Collections.unmodifiableList(new ArrayList<>()));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void a_list_of_results_is_serializable(List<?> results) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(results);
        }

        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            assertThat(in.readObject()).isEqualTo(results).hasSameClassAs(results);
        }
    }
}
