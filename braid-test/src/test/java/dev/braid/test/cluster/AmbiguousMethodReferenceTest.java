package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.engine.RemoteConsumer;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.Serializable;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * If a class contains several references to the same method, the JDK deserializes all of them with the parameter types of the first
 * reference (JDK-8208752).
 */
class AmbiguousMethodReferenceTest {

    private interface Shape extends Serializable {
        default int sides() {
            return 0;
        }
    }

    private record Circle() implements Shape {}

    private record Square() implements Shape {}

    private record Box(Object content) implements Serializable {
        String join(Object other) {
            return content + "" + other;
        }
    }

    private static final RemoteFunction<String, String, Exception> SHOW_STRING = AmbiguousMethodReferenceTest::show;
    private static final RemoteFunction<Integer, String, Exception> SHOW_INTEGER = AmbiguousMethodReferenceTest::show;

    private static String show(Object value) {
        return "<" + value + ">";
    }

    private static <T> T same(T value) {
        return value;
    }

    private static RemoteFanOut remote() {
        return CALLS.on(TestCluster.of("a"));
    }

    private static void assertRejected(String reference, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(EngineException.class).hasMessageContainingAll("cannot be sent", reference, "use a lambda");
    }

    @VirtualTimeTest
    void a_second_reference_with_a_different_type_is_rejected_on_every_call_with_a_suggested_fix() throws Exception {
        assertThat(remote().map(List.of("x"), SHOW_STRING)).containsExactly("<x>");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> remote().outcomes(List.of(1), SHOW_INTEGER))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContainingAll("Test::show", "java.lang.Integer", "java.lang.String", "use a lambda")
                    .hasMessageNotContaining("make it serializable");
        }
    }

    @VirtualTimeTest
    void lambdas_or_a_single_shared_reference_avoid_the_ambiguity() throws Exception {
        RemoteFunction<Object, String, Exception> shared = String::valueOf;

        assertThat(remote().map(List.of("x"), text -> show(text))).containsExactly("<x>");
        assertThat(remote().map(List.of(1), number -> show(number))).containsExactly("<1>");
        assertThat(remote().map(List.of("x"), shared)).containsExactly("x");
        assertThat(remote().map(List.of(1), shared)).containsExactly("1");
    }

    @VirtualTimeTest
    void a_second_reference_is_accepted_if_the_first_has_a_wider_parameter_type() throws Exception {
        RemoteFunction<Number, Number, Exception> wide = AmbiguousMethodReferenceTest::same;
        RemoteFunction<Integer, Integer, Exception> narrow = AmbiguousMethodReferenceTest::same;

        assertThat(remote().map(List.of(1.5), wide)).containsExactly(1.5);
        assertThat(remote().map(List.of(1), narrow)).containsExactly(1);
    }

    @VirtualTimeTest
    void an_ambiguous_bound_reference_is_rejected() throws Exception {
        RemoteFunction<String, String, Exception> first = new Box("a")::join;
        RemoteFunction<Integer, String, Exception> second = new Box("a")::join;

        assertThat(remote().map(List.of("x"), first)).containsExactly("ax");
        assertRejected("Box::join", () -> remote().map(List.of(1), second));
    }

    @VirtualTimeTest
    void a_second_bound_reference_with_a_different_receiver_type_is_rejected() throws Exception {
        Shape shape = new Circle();
        Serializable text = "x";
        RemoteFunction<Object, Boolean, Exception> first = shape::equals;
        RemoteFunction<Object, Boolean, Exception> second = text::equals;

        assertThat(remote().map(List.of("x"), first)).containsExactly(false);
        assertRejected("::equals", () -> remote().map(List.of("x"), second));
    }

    @VirtualTimeTest
    void an_ambiguous_unbound_reference_is_rejected() throws Exception {
        RemoteFunction<Circle, Integer, Exception> first = Shape::sides;
        RemoteFunction<Square, Integer, Exception> second = Shape::sides;

        assertThat(remote().map(List.of(new Circle()), first)).containsExactly(0);
        assertRejected("Shape::sides", () -> remote().map(List.of(new Square()), second));
    }

    @VirtualTimeTest
    void an_ambiguous_constructor_reference_is_rejected() throws Exception {
        RemoteFunction<String, Box, Exception> first = Box::new;
        RemoteFunction<Integer, Box, Exception> second = Box::new;

        assertThat(remote().map(List.of("x"), first)).containsExactly(new Box("x"));
        assertRejected("Box::new", () -> remote().map(List.of(1), second));
    }

    @VirtualTimeTest
    void an_ambiguous_reference_is_also_rejected_as_a_consumer() throws Exception {
        RemoteConsumer<Integer, Exception> first = AmbiguousMethodReferenceTest::show;
        RemoteConsumer<String, Exception> second = AmbiguousMethodReferenceTest::show;

        remote().forEach(List.of(1), first);
        assertRejected("::show", () -> remote().forEach(List.of("x"), second));
    }

    @VirtualTimeTest
    void ambiguous_references_inside_functions_elements_and_results_are_rejected() {
        var captured = SHOW_INTEGER;

        assertRejected("::show", () -> remote().map(List.of(1), number -> captured.apply(number + 1)));
        assertRejected("::show", () -> remote().map(List.of(SHOW_INTEGER), function -> function.apply(1)));
        assertRejected("::show", () -> remote().map(List.of(1), _ -> new Box(SHOW_INTEGER)));
    }
}
