package dev.braid.test.cluster;

import static dev.braid.test.BraidAssertions.assertOutcomes;
import static dev.braid.test.cluster.Calls.CALLS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.List;

/** Tests user objects whose methods throw during serialization or deserialization. */
class BrokenObjectsTest {

    private static final class UnwritableException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private void writeObject(ObjectOutputStream out) {
            throw new AssertionError("cannot be written");
        }
    }

    private static final class StacklessException extends RuntimeException {

        private static final long serialVersionUID = 1;

        @SuppressWarnings({"serial", "UnusedVariable"}) // this field makes the exception unserializable
        private final Object notSerializable = new Object();

        @Override
        public StackTraceElement[] getStackTrace() {
            throw new IllegalStateException("no stack");
        }
    }

    @VirtualTimeTest
    void an_exception_whose_methods_throw_fails_only_its_own_task() throws Exception {
        assertOutcomes(CALLS.on(TestCluster.of("a")).outcomes(List.of(0, 1, 2, 3), number -> switch (number) {
                    case 1 -> throw new UnwritableException();
                    case 2 -> throw new StacklessException();
                    default -> number;
                }))
                .succeeded(2)
                .failedAt(1, EngineException.class)
                .failedAt(2, EngineException.class);
    }

    private static final class UnwritableElement implements Serializable {

        private static final long serialVersionUID = 1;

        private void writeObject(ObjectOutputStream out) {
            throw new IllegalStateException("cannot be written");
        }
    }

    @VirtualTimeTest
    void if_writeObject_throws_for_an_element_the_error_identifies_the_task() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(0, new UnwritableElement()), element -> element))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("calls/1 cannot be sent to other machines: java.lang.IllegalStateException: cannot be written");
    }

    @VirtualTimeTest
    void if_writeObject_throws_for_a_result_the_error_identifies_the_task() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(0), _ -> new UnwritableElement()))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("the result of calls/0 cannot be sent");
    }

    private static final class LongTextFunction implements RemoteFunction<Integer, Integer, RuntimeException> {

        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) throws IOException {
            throw new IOException("x".repeat(100_000));
        }

        @Override
        public Integer apply(Integer number) {
            return number;
        }
    }

    @VirtualTimeTest
    void a_function_that_fails_to_deserialize_fails_the_call_promptly_even_with_a_huge_error_message() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of("a")).map(List.of(0), new LongTextFunction()))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("no member can run it");
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(1));
    }
}
