package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.TasksFailedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.math.BigDecimal;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** If the input is a map, the result map has the same keys in the same order, and compares keys in the same way. */
@ParameterizedClass
@EnumSource
class MapKeysTest {

    /** The forms that return a map. */
    enum Form {
        MAP,
        OUTCOMES,
        QUORUM;

        <K, T> Map<K, ?> run(Map<K, T> tasks) throws InterruptedException {
            FanOut policy = FanOut.limit(1);
            return switch (this) {
                case MAP -> policy.map(tasks, task -> "result of " + task);
                case QUORUM -> policy.quorum(tasks.size(), tasks, task -> "result of " + task);
                case OUTCOMES -> policy.outcomes(tasks, task -> "result of " + task);
            };
        }
    }

    @Parameter
    Form form = Form.MAP;

    private record Node(String name) {}

    private Object resultOf(Object task) {
        String result = "result of " + task;
        return form == Form.OUTCOMES ? new Outcome.Success<>(result) : result;
    }

    /** Runs the form, and asserts that the result map has the input's keys in the same order. Each key must map to its task's result. */
    private <K, T> Map<K, ?> run(Map<K, T> tasks) throws InterruptedException {
        Map<K, ?> results = form.run(tasks);
        assertThat(results).hasSize(tasks.size());
        List<K> keys = List.copyOf(new ArrayList<>(tasks.keySet()).stream().filter(key -> key != null).toList());
        assertThat(results.keySet().stream().filter(key -> key != null).toList()).isEqualTo(keys);
        tasks.forEach((key, task) -> assertThat(results.get(key)).isEqualTo(resultOf(task)));
        assertThatThrownBy(() -> results.remove(null)).isInstanceOf(UnsupportedOperationException.class);
        return results;
    }

    @Test
    @SuppressWarnings("NullAway") // one result is null
    void keyed_maps_each_element_to_its_result_in_input_order_and_runs_duplicates_once() throws Exception {
        var calls = new AtomicInteger();

        Map<String, Integer> lengths = FanOut.limit(2).map(FanOut.keyed(List.of("ccc", "", "a", "ccc")), word -> {
            calls.incrementAndGet();
            return word.isEmpty() ? null : word.length();
        });

        assertThat(lengths).hasToString("{ccc=3, =null, a=1}");
        assertThat(calls).hasValue(3);
    }

    @Test
    void keyed_keeps_every_outcome_if_tasks_make_their_elements_equal() throws Exception {
        List<List<Integer>> batches = List.of(new ArrayList<>(List.of(1)), new ArrayList<>(List.of(0)), new ArrayList<>(List.of(2)));

        Map<List<Integer>, Outcome<Integer>> outcomes = FanOut.limit(2).outcomes(FanOut.keyed(batches), batch -> 2 / batch.removeFirst());

        assertThat(outcomes).hasSize(3);
        assertThat(batches.stream().map(outcomes::get)).extracting(outcome -> outcome.orElseGet(_ -> -1)).containsExactly(2, -1, 1);
        assertThat(batches.stream().map(Outcomes.failures(outcomes)::containsKey)).containsExactly(false, true, false);
        assertThatThrownBy(() -> Outcomes.getOrThrow(outcomes)).isInstanceOf(TasksFailedException.class);
    }

    @Test
    void keyed_rejects_a_null_element() {
        assertThatThrownBy(() -> FanOut.keyed(Arrays.asList("a", null))).hasMessageStartingWith("FanOut.keyed: an element is null");
    }

    @Test
    @SuppressWarnings("IdentityHashMapUsage") // used on purpose, because users pass such maps too
    void result_lookup_uses_identity_if_the_input_is_an_identity_map() throws InterruptedException {
        Map<Node, Integer> tasks = new IdentityHashMap<>(Map.of(new Node("x"), 1, new Node("y"), 2));
        tasks.put(new Node("x"), 3);

        for (Map<Node, Integer> given : List.of(tasks, Collections.unmodifiableMap(tasks))) {
            Map<Node, ?> results = run(given);
            assertThat(results.containsKey(new Node("x"))).isFalse();
            assertThat(List.<Object>copyOf(results.values())).containsExactlyInAnyOrder(resultOf(1), resultOf(2), resultOf(3));
        }
    }

    private static Stream<Map<String, Integer>> caseInsensitiveMaps() {
        TreeMap<String, Integer> tasks = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        tasks.putAll(Map.of("Accept", 1, "Host", 1, "Via", 2));
        return Stream.of(
                tasks,
                new ConcurrentSkipListMap<>(tasks),
                tasks.descendingMap(),
                Collections.unmodifiableMap(tasks), // like java.net.http.HttpHeaders.map()
                Collections.synchronizedMap(tasks),
                new Headers(tasks));
    }

    /** A third-party map with case-insensitive keys. */
    private static final class Headers extends HashMap<String, Integer> {

        private static final long serialVersionUID = 1;

        Headers(Map<String, Integer> all) {
            all.forEach((name, value) -> super.put(name.toLowerCase(Locale.ROOT), value));
        }

        @Override
        public boolean containsKey(Object name) {
            return super.containsKey(((String) name).toLowerCase(Locale.ROOT));
        }

        @Override
        public @Nullable Integer get(Object name) {
            return super.get(((String) name).toLowerCase(Locale.ROOT));
        }
    }

    @Test
    void a_case_insensitive_input_map_yields_a_case_insensitive_result_map() throws InterruptedException {
        for (Map<String, Integer> tasks : caseInsensitiveMaps().toList()) {
            Map<String, ?> results = run(tasks);

            assertThat(results.get("ACCEPT")).as("%s", tasks.getClass()).isEqualTo(resultOf(1));
            assertThat(results.get("hOST")).isEqualTo(resultOf(1));
            assertThat(results.get("via")).isEqualTo(resultOf(2));
            assertThat(results.containsKey("date")).isFalse();
            assertThat(results.get("date")).isNull();
            assertThat(results.containsKey(null)).isFalse();
            assertThat(((Map<?, ?>) results).containsKey(1)).isFalse();
        }
    }

    @Test
    void result_lookup_uses_the_comparator_of_a_sorted_input_map() throws InterruptedException {
        Map<byte[], Integer> tasks = new TreeMap<>(Arrays::compare);
        tasks.put(new byte[] {2}, 2);
        tasks.put(new byte[] {1}, 1);

        for (Map<byte[], Integer> given : List.of(tasks, Collections.unmodifiableMap(tasks), OpaqueMap.of(tasks))) {
            assertThat(run(given).get(new byte[] {2})).isEqualTo(resultOf(2));
        }
    }

    @Test
    void null_keys_and_other_jdk_map_types_are_supported() throws InterruptedException {
        Map<String, Integer> nulls = new TreeMap<>(Comparator.nullsFirst(Comparator.naturalOrder()));
        nulls.put(null, 1);
        nulls.put("a", 2);
        run(nulls);
        run(new HashMap<>(nulls));
        run(Collections.unmodifiableMap(nulls));
        run(new WeakHashMap<>(nulls));
        run(new EnumMap<>(Map.of(TimeUnit.DAYS, 1, TimeUnit.HOURS, 2)));
        run(Map.of("a", 1));
        Map<String, Integer> recent = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
                return size() > 3;
            }
        };
        for (int i = 0; i < 5; i++) {
            recent.put("key " + i, i);
        }
        Map<String, ?> results = form.run(recent);
        assertThat(results.keySet()).containsExactly("key 2", "key 3", "key 4");
        assertThat(results.get("key 2")).isEqualTo(resultOf(2));
        assertThat(recent.keySet()).as("keys in the order of their last access").containsExactly("key 2", "key 3", "key 4");
    }

    @Test
    void changing_the_input_map_after_the_call_does_not_change_the_results() throws InterruptedException {
        for (Map<String, Integer> tasks : List.of(
                new TreeMap<>(Map.of("a", 1)), new HashMap<>(Map.of("a", 1)), new Headers(Map.of("a", 1)))) {
            Map<String, ?> results = run(tasks);
            tasks.clear();
            tasks.put("b", 2);

            assertThat(results).isEqualTo(Map.of("a", resultOf(1))).hasToString("{a=" + resultOf(1) + "}");
            assertThat(results.get("b")).isNull();
        }
    }

    @Test
    void the_key_of_a_failed_task_has_no_result_even_if_an_equal_task_succeeded() throws IOException, InterruptedException {
        Map<Long, Integer> ports = Collections.unmodifiableMap(new TreeMap<>(Map.of(1L, 80, 2L, 80, 3L, 81)));
        var refused = new AtomicBoolean();

        Map<Long, String> open = FanOut.limit(1).tolerating(1).map(ports, port -> {
            if (!refused.getAndSet(true)) {
                throw new IOException("connection refused");
            }
            return "open";
        });

        assertThat(open).isEqualTo(Map.of(2L, "open", 3L, "open"));
        assertThat(open.get(1L)).isNull();
        assertThat(open.containsKey(1L)).isFalse();
    }

    /** A third-party wrapper that reveals nothing about how its keys are compared. */
    private static final class OpaqueMap<K, V> extends AbstractMap<K, V> {

        private final Map<K, V> map;

        private OpaqueMap(Map<K, V> map) {
            this.map = map;
        }

        static <K, V> Map<K, V> of(Map<K, V> map) {
            return new OpaqueMap<>(map);
        }

        @Override
        public Set<Entry<K, V>> entrySet() {
            return map.entrySet();
        }

        @Override
        public boolean containsKey(Object key) {
            return map.containsKey(key);
        }

        @Override
        public @Nullable V get(Object key) {
            return map.get(key);
        }
    }

    @Test
    void a_result_map_used_as_input_preserves_the_original_key_comparison() throws InterruptedException {
        Map<String, Integer> tasks = new TreeMap<>(Comparator.comparing(String::strip));
        tasks.putAll(Map.of("apple", 1, "pear", 2));

        for (Map<String, Integer> given : List.of(tasks, Collections.unmodifiableMap(tasks), OpaqueMap.of(tasks))) {
            Map<String, ?> results = run(FanOut.limit(1).quorum(1, FanOut.limit(1).map(given, n -> -n), n -> 10 * n));

            assertThat(results.get(" apple")).isEqualTo(resultOf(-10));
            assertThat(Stream.of("pear", " pear", "plum")).noneMatch(results::containsKey);
        }
    }

    @Test
    void P7_streams_of_the_results_are_ordered() throws InterruptedException {
        for (Map<String, Integer> tasks : List.of(Map.of("a", 1), new TreeMap<>(Map.of("a", 1)))) {
            Map<String, ?> results = run(tasks);

            assertThat(List.<Collection<?>>of(results.keySet(), results.values(), results.entrySet()))
                    .allMatch(view -> view.spliterator().hasCharacteristics(Spliterator.ORDERED | Spliterator.SIZED));
        }
    }

    @Test
    void result_lookup_throws_if_the_matching_input_key_is_ambiguous() throws InterruptedException {
        Map<byte[], Integer> tasks = new TreeMap<>(Arrays::compare);
        tasks.put(new byte[] {1}, 1);
        tasks.put(new byte[] {2}, 1);
        Map<byte[], ?> results = run(OpaqueMap.of(tasks));

        assertThatThrownBy(() -> results.get(new byte[] {1}))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageEndingWith("the given key could match any of them; use the key exactly as it appears in that map");
    }

    @Test
    void the_result_map_is_serializable_even_for_a_third_party_input_map() throws Exception {
        Map<String, String> results = FanOut.limit(1).map(new Headers(Map.of("a", 1)), task -> "result of " + task);
        var bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(results);

        assertThat(new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject()).isEqualTo(results);
    }

    @Test
    void a_key_added_to_a_wrapped_input_map_after_the_call_is_not_in_the_results() throws InterruptedException {
        for (Map<String, Integer> order : List.<Map<String, Integer>>of(new HashMap<>(), new TreeMap<>())) {
            order.putAll(Map.of("apple", 1, "pear", 1, "quince", 2));
            List<Map<String, ?>> all = List.of(run(Collections.synchronizedMap(order)), run(Collections.unmodifiableMap(order)));

            order.putAll(Map.of("plum", 1, "APPLE", 1, "fig", 2));

            for (Map<String, ?> results : all) {
                assertThat(Stream.of("plum", "APPLE", "fig")).noneMatch(key -> results.containsKey(key) || results.get(key) != null);
            }
        }
    }

    @Test
    void result_lookup_is_unaffected_by_changing_a_wrapped_sorted_input_map() throws InterruptedException {
        Map<BigDecimal, Integer> prices = new TreeMap<>(Map.of(new BigDecimal("1.0"), 1));
        Map<BigDecimal, ?> results = run(Collections.synchronizedMap(prices));

        prices.put(new BigDecimal("2.0"), 1);

        assertThat(results.get(new BigDecimal("1.00"))).isEqualTo(resultOf(1));
        assertThat(results.get(new BigDecimal("2.00"))).isNull();
    }

    @Test
    void result_lookup_stays_case_insensitive_after_a_wrapped_input_map_is_cleared() throws InterruptedException {
        Map<String, Integer> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Accept", 1);
        Map<String, ?> results = run(Collections.unmodifiableMap(headers));

        headers.clear();

        assertThat(results.get("ACCEPT")).isEqualTo(resultOf(1));
    }

    @Test
    void result_lookup_stays_case_insensitive_after_a_wrapped_input_map_changes() throws InterruptedException {
        Map<String, Integer> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(Map.of("Accept", 1, "Via", 2));
        Map<String, ?> results = run(Collections.unmodifiableMap(headers));

        headers.putAll(Map.of("Date", 1, "Via", 1));

        assertThat(results.get("DATE")).isNull();
        assertThat(results.get("ACCEPT")).isEqualTo(resultOf(1));
        assertThat(results.get("via")).isEqualTo(resultOf(2));
    }

    @Test
    void result_lookup_keeps_using_a_custom_comparator_after_a_wrapped_input_map_changes() throws InterruptedException {
        Map<String, Integer> order = new TreeMap<>(Comparator.comparing(String::strip));
        order.put("apple", 1);
        Map<String, ?> results = run(Collections.unmodifiableMap(order));

        order.put("plum", 1);

        assertThat(results.get(" apple")).isEqualTo(resultOf(1));
        assertThat(results.get(" plum")).isNull();
    }

    @Test
    void result_lookup_stays_case_insensitive_after_a_third_party_input_map_is_cleared() throws InterruptedException {
        Map<String, Integer> headers = new Headers(Map.of("Accept", 1));
        Map<String, ?> results = run(headers);

        headers.clear();

        assertThat(results.get("ACCEPT")).isEqualTo(resultOf(1));
    }

    @Test
    void keys_that_differ_only_in_case_do_not_make_a_map_case_insensitive() throws InterruptedException {
        Map<String, Integer> order = new HashMap<>(Map.of("apple", 1));

        Map<String, ?> results = FanOut.limit(1).map(Collections.unmodifiableMap(order), n -> order.merge("APPLE", n, Integer::sum));

        assertThat(Stream.of("APPLE", "Apple")).noneMatch(results::containsKey);
    }

    @Test
    void a_key_concurrently_added_to_and_removed_from_the_input_is_never_in_the_results() throws InterruptedException {
        Map<String, Integer> locked = Collections.synchronizedMap(new HashMap<>(Map.of("apple", 1)));
        Map<String, Integer> concurrent = new ConcurrentHashMap<>(locked);

        assertThat(findsWhileToggled(run(locked), locked)).isZero();
        assertThat(findsWhileToggled(run(Collections.unmodifiableMap(concurrent)), concurrent)).isZero();
    }

    private static int findsWhileToggled(Map<String, ?> results, Map<String, Integer> input) throws InterruptedException {
        Thread writer = Thread.ofPlatform().start(() -> {
            for (int i = 0; i < 200_000; i++) {
                input.put("plum", 1);
                input.remove("plum");
            }
        });
        int found = 0;
        while (writer.isAlive()) {
            found += results.containsKey("plum") ? 1 : 0;
        }
        writer.join();
        return found;
    }
}
