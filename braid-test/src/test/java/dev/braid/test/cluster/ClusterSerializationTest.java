package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.engine.Engine;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Tests which objects can be serialized between a caller and the members, and how unserializable objects are rejected. */
class ClusterSerializationTest {

    private static final ScopedValue<Object> USER = ScopedValue.newInstance();
    private static final ThreadLocal<String> LANGUAGE = new ThreadLocal<>();

    /** Not serializable. */
    private static final class Connection {}

    private record Job(String name, Connection connection) implements Serializable {}

    /** An engine that throws if anything is sent through it. */
    private static final class SendForbiddenEngine extends Engine {

        @Override
        protected List<String> members() {
            return List.of("a");
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            throw new AssertionError("something was sent");
        }
    }

    private static AbstractThrowableAssert<?, ?> assertRejected(ThrowingCallable call) {
        return assertThatThrownBy(call).isInstanceOf(EngineException.class).hasMessageContaining("calls");
    }

    // Before anything is sent

    @VirtualTimeTest
    void a_function_that_captures_an_unserializable_object_is_rejected() {
        var connection = new Connection();

        assertRejected(() -> CALLS.on(new SendForbiddenEngine()).map(List.of(1), _ -> connection.hashCode()))
                .hasMessageContaining(Connection.class.getName())
                .hasMessageContaining("the function in " + getClass().getName());
    }

    @VirtualTimeTest
    void the_error_for_a_function_that_captures_an_unserializable_enclosing_instance_identifies_the_class() {
        assertRejected(() -> CALLS.on(new SendForbiddenEngine()).forEach(List.of(1), number -> instanceMethod(number)))
                .hasMessageContaining(getClass().getName() + " is not serializable");
    }

    private int instanceMethod(int number) {
        return number + hashCode();
    }

    @VirtualTimeTest
    void the_error_for_an_unserializable_element_identifies_the_field() {
        List<Job> jobs = List.of(new Job("a", new Connection()));

        assertRejected(() -> CALLS.on(new SendForbiddenEngine()).map(jobs, Job::name))
                .hasMessageContaining("calls/0")
                .hasMessageContaining(Connection.class.getName())
                .hasMessageContaining("the field connection of " + Job.class.getName());
    }

    @VirtualTimeTest
    void an_unserializable_object_is_detected_inside_nested_collections() {
        List<Object> nested = List.of("a", List.of(Map.of("key", Optional.of(new Connection()))));

        assertRejected(() -> CALLS.on(new SendForbiddenEngine()).outcomes(nested, Object::toString))
                .hasMessageContaining("calls/1")
                .hasMessageContaining(Connection.class.getName() + " is not serializable");
    }

    @VirtualTimeTest
    void the_values_of_an_input_map_must_be_serializable_but_its_keys_need_not_be() throws Exception {
        var key = new Connection();

        assertRejected(() -> CALLS.on(new SendForbiddenEngine()).map(Map.of("a", new Connection()), Object::hashCode))
                .hasMessageContaining(Connection.class.getName());
        assertThat(CALLS.on(TestCluster.of("a")).map(Map.of(key, 1), number -> number + 1)).containsEntry(key, 2);
    }

    @VirtualTimeTest
    void stream_rejects_an_unserializable_element_before_the_first_read() {
        assertRejected(() -> CALLS.on(new SendForbiddenEngine()).stream(List.of(new Connection()), _ -> 1))
                .hasMessageContaining(Connection.class.getName());
    }

    @VirtualTimeTest
    void an_unserializable_scoped_value_is_rejected() {
        assertRejected(() -> ScopedValue.where(USER, new Connection())
                        .call(() -> CALLS.on(new SendForbiddenEngine()).withScopedValue(() -> USER).map(List.of(1), number -> number)))
                .hasMessageContaining(Connection.class.getName());
    }

    @VirtualTimeTest
    void withScopedValues_is_rejected_with_advice_to_use_withScopedValue_on_the_remote_policy() {
        assertRejected(() -> CALLS.withScopedValues(USER).on(new SendForbiddenEngine()).map(List.of(1), number -> number))
                .hasMessageContaining("on(engine).withScopedValue(");
    }

    @VirtualTimeTest
    void the_error_for_an_unserializable_snapshot_identifies_the_propagator() {
        var propagator = new Propagator() {
            @Override
            public Snapshot capture() {
                return () -> Restore.NOTHING;
            }

            @Override
            public String toString() {
                return "the language";
            }
        };

        assertRejected(() -> CALLS.withPropagator(propagator).on(new SendForbiddenEngine()).map(List.of(1), number -> number))
                .hasMessageContaining("the language")
                .hasMessageContaining("Serializable");
    }

    @VirtualTimeTest
    void a_propagator_that_captures_an_unserializable_object_is_rejected() {
        var connection = new Connection();
        Propagator propagator = () -> (Propagator.Snapshot & Serializable) () -> {
            Objects.requireNonNull(connection);
            return Propagator.Restore.NOTHING;
        };

        assertRejected(() -> CALLS.withPropagator(propagator).on(new SendForbiddenEngine()).map(List.of(1), number -> number))
                .hasMessageContaining(Connection.class.getName());
    }

    // While tasks run

    @VirtualTimeTest
    void an_unserializable_element_from_an_iterator_fails_only_its_own_task() throws Exception {
        List<Object> elements = Arrays.asList(1, new Connection(), 3);

        List<Outcome<String>> outcomes = CALLS.on(TestCluster.of("a")).outcomes(elements.iterator(), Object::toString);

        assertThat(outcomes.get(0)).isEqualTo(new Outcome.Success<>("1"));
        assertThat(((Outcome.Failure<String>) outcomes.get(1)).exception())
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("calls/1")
                .hasMessageContaining(Connection.class.getName());
        assertThat(outcomes.get(2)).isEqualTo(new Outcome.Success<>("3"));
    }

    @VirtualTimeTest
    void an_unserializable_result_fails_only_its_own_task() throws Exception {
        List<Outcome<Object>> outcomes =
                CALLS.on(TestCluster.of("a")).outcomes(List.of(0, 1, 2), number -> number == 1 ? new Job("x", new Connection()) : number);

        assertThat(outcomes.get(0)).isEqualTo(new Outcome.Success<Object>(0));
        assertThat(((Outcome.Failure<Object>) outcomes.get(1)).exception())
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("the result of calls/1")
                .hasMessageContaining("the field connection of " + Job.class.getName());
        assertThat(outcomes.get(2)).isEqualTo(new Outcome.Success<Object>(2));
    }

    @VirtualTimeTest
    void tasks_work_on_copies() throws Exception {
        List<String> names = new ArrayList<>(List.of("a"));

        List<List<String>> results = CALLS.on(TestCluster.of("a")).map(List.of(names), copy -> {
            copy.add("b");
            return copy;
        });

        assertThat(names).containsExactly("a");
        assertThat(results).containsExactly(List.of("a", "b"));
    }

    // Exceptions

    private static final class DiskException extends IOException {

        private static final long serialVersionUID = 1;

        private final int disk;

        DiskException(String message, int disk, Throwable cause) {
            super(message, cause);
            this.disk = disk;
        }
    }

    private static final class ConnectionException extends Exception {

        private static final long serialVersionUID = 1;

        @SuppressWarnings({"serial", "UnusedVariable"}) // this field makes the exception unserializable
        private final Connection connection = new Connection();

        ConnectionException(String message) {
            super(message);
        }
    }

    private static int failOnDisk(int disk) throws DiskException {
        throw new DiskException("disk on fire", disk, new IllegalStateException("heat"));
    }

    private static int failOnConnection(int number) throws ConnectionException {
        throw new ConnectionException("connection " + number + " on fire");
    }

    @VirtualTimeTest
    void P2_a_remote_exception_keeps_its_type_fields_and_stack_trace() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(7), ClusterSerializationTest::failOnDisk))
                .isInstanceOfSatisfying(DiskException.class, e -> assertThat(e.disk).isEqualTo(7))
                .hasMessage("disk on fire")
                .hasCauseInstanceOf(IllegalStateException.class)
                .satisfies(e -> assertThat(e.getStackTrace()[0].getMethodName()).isEqualTo("failOnDisk"))
                .satisfies(e -> assertThat(e.getSuppressed()).extracting(Throwable::getMessage).contains("thrown by calls/0 at a"));
    }

    @VirtualTimeTest
    void P2_an_unserializable_exception_is_replaced_by_an_EngineException_that_describes_it() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(7), ClusterSerializationTest::failOnConnection))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining(ConnectionException.class.getName() + ": connection 7 on fire")
                .hasMessageContaining("could not be sent")
                .hasMessageContaining(Connection.class.getName())
                .satisfies(e -> assertThat(e.getStackTrace()[0].getMethodName()).isEqualTo("failOnConnection"));
    }

    @VirtualTimeTest
    void P2_a_remote_Error_is_rethrown_unwrapped() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(7), _ -> {
                    throw new StackOverflowError("deep");
                }))
                .isInstanceOf(StackOverflowError.class)
                .hasMessage("deep");
    }

    // Context

    @VirtualTimeTest
    void P11_a_declared_scoped_value_propagates_to_remote_tasks() throws Exception {
        List<String> found = ScopedValue.where(USER, "ann")
                .call(() -> CALLS.on(TestCluster.of("a", "b")).withScopedValue(() -> USER).map(List.of(1, 2), number -> USER.get() + " " + number));

        assertThat(found).containsExactly("ann 1", "ann 2");
    }

    @VirtualTimeTest
    void P11_a_declared_scoped_value_that_is_unbound_stays_unbound_in_remote_tasks() throws Exception {
        assertThat(CALLS.on(TestCluster.of("a")).withScopedValue(() -> USER).map(List.of(1), _ -> USER.isBound())).containsExactly(false);
    }

    @VirtualTimeTest
    void P11_a_propagator_applies_its_snapshot_on_the_members() throws Exception {
        Propagator language = () -> {
            String captured = LANGUAGE.get();
            return (Propagator.Snapshot & Serializable) () -> {
                LANGUAGE.set(captured);
                return LANGUAGE::remove;
            };
        };
        LANGUAGE.set("de");

        List<String> found = CALLS.withPropagator(language).on(TestCluster.of("a")).map(List.of(1), _ -> LANGUAGE.get());

        assertThat(found).containsExactly("de");
    }

    @VirtualTimeTest
    void P9_a_remote_task_sees_the_time_remaining_until_the_deadline() throws Exception {
        List<Long> remaining = CALLS.withTimeout(ofSeconds(10)).withLimit(1).on(TestCluster.of("a")).map(List.of(1, 2), _ -> {
            Context.sleep(ofSeconds(3));
            return Context.current().remaining().orElseThrow().toMillis();
        });

        assertThat(remaining.get(0)).isBetween(6_800L, 7_100L);
        assertThat(remaining.get(1)).isBetween(3_600L, 4_100L);
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(6), ofSeconds(7));
    }
}
