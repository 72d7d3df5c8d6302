package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.EngineException;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** An unserializable exception is replaced, while the other exceptions in its cause and suppressed chains keep their types. */
@SuppressWarnings({"serial", "UnusedVariable"}) // these exceptions are unserializable on purpose
class ReplacedExceptionTest {

    private record Response(int status) {}

    private static final class ClientException extends RuntimeException {

        private final Response response = new Response(503);
    }

    private static final class HttpException extends IOException {

        private final Response response = new Response(503);

        @Override
        public String getMessage() {
            return "status " + response.status();
        }
    }

    private static final class OrderException extends Exception {

        private final int order;

        OrderException(int order, Throwable cause) {
            super("order failed", cause);
            this.order = order;
        }
    }

    private static final class DriverException extends IOException {}

    private static Throwable received(RemoteFunction<Integer, Throwable, Exception> exception) {
        return received(TestCluster.of("a"), exception);
    }

    private static Throwable received(Engine engine, RemoteFunction<Integer, Throwable, Exception> exception) {
        return catchThrowable(() -> CALLS.on(engine).forEach(List.of(0), number -> {
            throw (Exception) exception.apply(number);
        }));
    }

    private static void assertOrder(Throwable thrown, int order) {
        assertThat(thrown).hasMessage("order failed").isInstanceOfSatisfying(OrderException.class, e -> {
            assertThat(e.order).isEqualTo(order);
        });
        assertRemoteStack(thrown);
    }

    private static void assertIoStandIn(Throwable thrown, String... noteWords) {
        assertThat(thrown).isExactlyInstanceOf(IOException.class);
        assertThat(thrown.getSuppressed()[0]).hasMessageContainingAll(noteWords);
        assertRemoteStack(thrown);
    }

    private static void assertRemoteStack(Throwable thrown) {
        assertThat(thrown.getStackTrace()[0].getClassName()).isEqualTo(ReplacedExceptionTest.class.getName());
    }

    @VirtualTimeTest
    void an_IOException_is_retried_even_if_it_or_its_cause_is_unserializable() throws Exception {
        var outcomes = CALLS.withRetry(Retry.times(2).on(IOException.class)).on(TestCluster.of("a")).outcomes(List.of(0, 1), number -> {
            throw number == 0 ? new HttpException() : new IOException(new ClientException());
        });

        assertThat(outcomes).extracting(outcome -> ((Outcome.Failure<?>) outcome).attempts()).containsExactly(3, 3);
    }

    @VirtualTimeTest
    void P2_only_the_unserializable_cause_is_replaced() {
        Throwable thrown = received(_ -> {
            Throwable chain = new ClientException().initCause(new OrderException(-1, null));
            for (int order = 49; order >= 0; order--) {
                chain = new OrderException(order, chain);
            }
            return chain;
        });

        for (int order = 0; order < 50; order++, thrown = thrown.getCause()) {
            assertOrder(thrown, order);
        }
        assertThat(thrown).isInstanceOf(EngineException.class).hasMessageContainingAll("ClientException", "the field response");
        assertRemoteStack(thrown);
        assertOrder(thrown.getCause(), -1);
    }

    @VirtualTimeTest
    void P2_only_the_unserializable_suppressed_exception_is_replaced() {
        Throwable thrown = received(_ -> {
            var onClose = new HttpException();
            onClose.addSuppressed(new OrderException(2, null));
            var failure = new OrderException(1, null);
            failure.addSuppressed(onClose);
            return failure;
        });

        assertOrder(thrown, 1);
        assertIoStandIn(thrown.getSuppressed()[0], "HttpException");
        assertOrder(thrown.getSuppressed()[0].getSuppressed()[1], 2);
    }

    @VirtualTimeTest
    void P2_a_replacement_is_an_instance_of_the_JDK_superclass_and_keeps_the_original_message() {
        Throwable thrown = received(_ -> new HttpException());

        assertThat(thrown).hasMessage("status 503");
        assertIoStandIn(thrown, HttpException.class.getName(), "Response is not serializable", "the field response");
    }

    @VirtualTimeTest
    void the_replaced_cause_of_an_UncheckedIOException_is_still_an_IOException() {
        Throwable thrown = received(_ -> new UncheckedIOException("wrapped", new HttpException()));

        assertThat(thrown).isExactlyInstanceOf(UncheckedIOException.class).hasMessage("wrapped");
        assertIoStandIn(thrown.getCause(), "HttpException");
    }

    private static final class UncheckedHttpException extends UncheckedIOException {

        private final Response response = new Response(503);

        UncheckedHttpException() {
            super("wrapped", new DriverException());
        }
    }

    @VirtualTimeTest
    void a_JDK_superclass_is_used_as_the_replacement_even_if_its_constructor_requires_a_cause() {
        Throwable thrown = received(_ -> new UncheckedHttpException());

        assertThat(thrown).isExactlyInstanceOf(UncheckedIOException.class).hasMessage("wrapped").hasCauseInstanceOf(DriverException.class);
    }

    private static final class QuotingException extends IOException {

        @Override
        public String getMessage() {
            return "caused by " + getCause().getClass().getSimpleName();
        }
    }

    private static final class CastingException extends IOException {

        @Override
        public synchronized HttpException getCause() {
            return (HttpException) super.getCause();
        }
    }

    private static final class BatchException extends IOException {

        private final List<HttpException> failures = List.of(new HttpException());
    }

    @VirtualTimeTest
    void an_exception_that_depends_on_the_exact_type_of_a_replaced_exception_is_replaced_too() {
        assertThat(received(_ -> new QuotingException().initCause(new HttpException()))).hasMessage("caused by HttpException");
        assertIoStandIn(received(_ -> new CastingException().initCause(new HttpException())), "CastingException");
        assertIoStandIn(received(_ -> new BatchException()), "BatchException");
    }

    @VirtualTimeTest
    void a_cyclic_chain_is_cut_where_it_repeats() {
        Throwable thrown = received(_ -> {
            var cause = new HttpException();
            return cause.initCause(new OrderException(1, cause)).getCause();
        });

        assertOrder(thrown, 1);
        assertIoStandIn(thrown.getCause(), "HttpException");
        assertThat(thrown.getCause().getCause()).hasMessageContainingAll("OrderException", "circular reference").hasNoCause();
    }

    @VirtualTimeTest
    void an_UncheckedIOException_still_has_an_IOException_as_its_cause_after_a_cycle_is_cut() {
        Throwable thrown = received(_ -> {
            var failure = new HttpException();
            return failure.initCause(new UncheckedIOException(failure));
        });

        assertThat(thrown).hasCauseInstanceOf(UncheckedIOException.class);
        assertIoStandIn(thrown.getCause().getCause(), "circular reference");
    }

    private static final class UnwritableException extends IOException {

        private void writeObject(ObjectOutputStream out) {
            throw new AssertionError("cannot be written");
        }
    }

    private static final class UnreadableException extends IOException {

        private void readObject(ObjectInputStream in) {
            throw new AssertionError("cannot be read");
        }
    }

    @VirtualTimeTest
    void a_cause_whose_serialization_methods_throw_is_replaced() {
        assertIoStandIn(received(_ -> new OrderException(1, new UnwritableException())).getCause(), "cannot be written");
        assertIoStandIn(received(_ -> new OrderException(1, new UnreadableException())).getCause(), "cannot be read");
    }

    @VirtualTimeTest
    void a_cause_is_replaced_if_the_caller_cannot_load_its_class() {
        TestCluster cluster = TestCluster.of("a");
        var withoutDriver = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.endsWith("DriverException")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };

        Members.withLoader(withoutDriver, () -> {
            Throwable thrown = received(cluster, _ -> new OrderException(1, new DriverException()));

            assertOrder(thrown, 1);
            assertIoStandIn(thrown.getCause(), "DriverException", "ClassNotFoundException");
        });
    }

    @VirtualTimeTest
    void a_cause_that_the_allowlist_rejects_is_replaced() {
        Engine engine = DeserializationFilterTest.engine("!java.io.FileNotFoundException;dev.braid.**;java.**;!*");

        Throwable thrown = received(engine, _ -> new OrderException(1, new FileNotFoundException()));

        assertOrder(thrown, 1);
        assertIoStandIn(thrown.getCause(), "filter rejects java.io.FileNotFoundException");
    }

    @VirtualTimeTest
    void a_replacement_never_extends_a_class_that_the_filter_rejects() {
        assertThat(received(DeserializationFilterTest.engine("!java.io.IOException"), _ -> new FileNotFoundException("a.txt")))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll("FileNotFoundException: a.txt", "filter rejects java.io.IOException");
    }

    @VirtualTimeTest
    void a_byte_limit_applies_to_the_whole_chain() {
        Engine engine = DeserializationFilterTest.engine("maxbytes=50000");

        assertThat(received(engine, _ -> new IOException("a".repeat(30_000), new IOException("b".repeat(30_000)))))
                .isInstanceOf(EngineException.class);
    }

    private static final class EndlessException extends IOException {

        private final Response response = new Response(503);

        @Override
        public synchronized Throwable getCause() {
            return new EndlessException();
        }
    }

    @VirtualTimeTest
    void an_endless_chain_is_replaced_as_a_whole() {
        assertThat(received(_ -> new EndlessException())).isInstanceOf(EngineException.class).hasMessageContaining("EndlessException");
    }
}
