package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static java.io.ObjectInputFilter.Config.createFilter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFunction;
import dev.braid.engine.TaskServer;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.ObjectInputFilter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both the engine's deserialization filter and the JVM-wide filter apply, on members as well as on the caller. */
@ExtendWith(Journal.class)
class DeserializationFilterTest {

    static Engine engine(String pattern) {
        ObjectInputFilter filter = createFilter(pattern); // null if the pattern is empty
        ClassLoader loader = DeserializationFilterTest.class.getClassLoader();
        var servers = Map.of(
                "a", TaskServer.withoutSecret(MemberProfile.ofSlots(1), loader, filter),
                "b", TaskServer.withoutSecret(MemberProfile.ofSlots(1), loader, filter));
        return new Engine() {
            @Override
            protected List<String> members() {
                return List.of("a", "b");
            }

            @Override
            protected CompletionStage<byte[]> send(String member, byte[] request) {
                return servers.get(member).answer(request);
            }

            @Override
            protected ObjectInputFilter resultFilter() {
                return filter;
            }
        };
    }

    /** Asserts that the value returned by {@code source} is rejected both as an element and as a result. */
    private static void assertRejected(Engine engine, RemoteFunction<String, Object, Exception> source, String... words) {
        assertThatThrownBy(() -> CALLS.on(engine).map(List.of(source.apply("")), _ -> "ran"))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll(words);
        assertThatThrownBy(() -> CALLS.on(engine).map(List.of(""), source))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll(words);
    }

    private static void assertExceptionReplaced(Engine engine) {
        assertThatThrownBy(() -> CALLS.on(engine).map(List.of(0), zero -> 1 / zero))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll("ArithmeticException: / by zero", "serialization filter");
    }

    @VirtualTimeTest
    void a_task_fails_and_is_not_rerun_if_its_result_is_rejected() {
        assertThatThrownBy(() -> CALLS.on(engine("!java.util.BitSet")).map(List.of(1), _ -> Journal.record(BitSet::new)))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll("the result of calls/0", "the serialization filter rejects java.util.BitSet", "allow it");

        assertThat(Journal.entries()).hasSize(1);
    }

    @VirtualTimeTest
    void a_rejected_exception_is_replaced_by_an_EngineException_that_describes_it() {
        assertExceptionReplaced(engine("!java.lang.ArithmeticException"));
    }

    @VirtualTimeTest
    void values_that_bypass_java_serialization_are_filtered() {
        assertRejected(engine("!java.lang.Integer"), _ -> 1, "rejects java.lang.Integer");
        assertRejected(engine("!java.lang.Long"), _ -> 1L, "rejects java.lang.Long");
        assertRejected(engine("!java.lang.Double"), _ -> 1.0, "rejects java.lang.Double");
        assertRejected(engine("!java.lang.Boolean"), _ -> true, "rejects java.lang.Boolean");
        assertRejected(engine("maxarray=100"), _ -> new byte[101], "rejects byte[] of length 101");
        assertRejected(engine("maxbytes=5000"), _ -> "x".repeat(6000), "rejects an object", "6001 bytes");
    }

    @VirtualTimeTest
    void values_within_the_limits_pass() throws Exception {
        assertThat(CALLS.on(engine("maxarray=100")).map(List.of(new byte[100]), bytes -> bytes).getFirst()).hasSize(100);
    }

    @VirtualTimeTest
    void a_Path_is_accepted_even_if_the_allowlist_omits_its_platform_specific_class() throws Exception {
        assertThat(CALLS.on(engine("dev.braid.**;java.**;!*")).map(List.of(Path.of("a")), path -> path)).containsExactly(Path.of("a"));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"default", "merging", "ignoring"})
    void the_engine_filter_and_the_JVM_wide_filter_both_apply_regardless_of_the_filter_factory(String factory) throws Exception {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-Djdk.serialFilter=!java.util.UUID;!java.lang.ArithmeticException;maxarray=1000",
                        "-cp", System.getProperty("java.class.path"), FilteredJvm.class.getName(), factory)
                .redirectErrorStream(true)
                .start();
        String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(child.waitFor()).as(output).isZero();
    }

    static final class FilteredJvm {

        private FilteredJvm() {}

        public static void main(String[] args) throws Exception {
            ObjectInputFilter added = createFilter("!java.lang.Long");
            switch (args[0]) {
                case "merging" -> ObjectInputFilter.Config.setSerialFilterFactory(
                        (current, next) -> ObjectInputFilter.merge(current == null ? added : current, next));
                case "ignoring" -> ObjectInputFilter.Config.setSerialFilterFactory(
                        (current, next) -> current == null ? ObjectInputFilter.merge(added, next) : current);
                default -> {}
            }
            VirtualTime.run(() -> {
                Engine filtered = engine("!java.util.BitSet;*");
                assertRejected(filtered, _ -> List.of(new BitSet()), "rejects java.util.BitSet");
                for (Engine engine : List.of(filtered, engine(""))) {
                    assertRejected(engine, _ -> new UUID(1, 2), "java.util.UUID", "jdk.serialFilter");
                    assertRejected(engine, _ -> new byte[1001], "byte[]", "jdk.serialFilter");
                    assertExceptionReplaced(engine);
                    if (!args[0].equals("default")) {
                        assertRejected(engine, _ -> 1L, "java.lang.Long");
                        assertRejected(engine, _ -> List.of(1L), "java.lang.Long");
                    }
                    assertThat(CALLS.on(engine).map(List.of(List.of(1)), List::size)).containsExactly(1);
                }
            });
        }
    }
}
