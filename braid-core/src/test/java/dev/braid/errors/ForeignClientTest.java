package dev.braid.errors;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancelledException;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A task's exception can be deserialized by a client that has only the JDK's classes, as in RMI or JMX. */
class ForeignClientTest {

    private static final FanOut CALLS = FanOut.limit(3);
    private static final FanOut TIMED = CALLS.withTaskTimeout(ofSeconds(1));

    static final List<Named<TaskRunnable<Exception>>> CALLS_WITH_NOTES = List.of(
            named("a failed task", () -> CALLS.forEach(List.of("a"), _ -> fail())),
            named("a refused retry", () -> CALLS.withTimeout(ofSeconds(30))
                    .withRetry(Retry.times(1).backoff(ofHours(1)))
                    .run(() -> fail())),
            named("unstarted elements", () -> CALLS.withPermits(Permits.of(1)).forEach(Stream.generate(Object::new), _ -> fail())),
            named("a nested call", () -> CALLS.forEach(List.of("a"), _ -> CALLS.forEach(List.of("b"), _ -> fail()))));

    static final List<Named<TaskRunnable<Exception>>> EARLIER_ATTEMPTS = List.of(
            named("a task timeout", () -> TIMED.forEach(List.of("a"), _ -> Simulation.sleep(2))),
            named("retried timeouts", () -> TIMED.withRetry(Retry.times(1)).run(() -> Simulation.sleep(2))),
            named("a deadline", () -> CALLS.withTimeout(ofSeconds(1)).run(() -> Simulation.sleep(2))),
            named("a wrapper", () -> Pipeline.of(1).forEach(_ -> fail())),
            named("failed outcomes", () -> Outcomes.getOrThrow(List.of(new Outcome.Failure<>(new CancelledException("stop"))))),
            throwing(new RetriesExhaustedException("busy", 503, 3)),
            throwing(new QueueFullException("full")),
            throwing(new EngineException("lost")));

    private static void fail() throws IOException, InterruptedException {
        Simulation.sleep(1);
        throw new IOException("disk full");
    }

    private static Named<TaskRunnable<Exception>> throwing(RuntimeException exception) {
        return named(exception.getClass().getSimpleName(), () -> {
            throw exception;
        });
    }

    @ParameterizedTest
    @FieldSource("CALLS_WITH_NOTES")
    void notes_keep_their_text_and_stack_trace(TaskRunnable<Exception> call) {
        Simulation.withSchedule(0, _ -> {
            Throwable thrown = catchThrowable(call::run);

            Throwable received = receiveWithoutBraid(thrown);

            assertThat(received).isInstanceOf(IOException.class).hasMessage("disk full");
            assertThat(received.getSuppressed()).isNotEmpty().zipSatisfy(thrown.getSuppressed(), (copy, note) -> {
                assertThat(copy).hasMessage(note.getMessage());
                assertThat(copy.getStackTrace()).isEqualTo(note.getStackTrace());
            });
        });
    }

    @ParameterizedTest
    @FieldSource("EARLIER_ATTEMPTS")
    void an_exception_of_Braid_from_an_earlier_attempt_keeps_its_text(TaskRunnable<Exception> first) {
        Simulation.withSchedule(0, _ -> {
            var attempts = new AtomicInteger();
            FanOut retrying = CALLS.withRetry(Retry.times(1).on(Exception.class));
            Throwable thrown = catchThrowable(() -> retrying.run(() -> {
                if (attempts.incrementAndGet() == 1) {
                    first.run();
                }
                fail();
            }));
            Throwable earlier = thrown.getSuppressed()[0];

            assertThat(earlier.getClass().getPackageName()).isEqualTo("dev.braid");
            assertThat(receiveWithoutBraid(thrown).getSuppressed()[0]).hasMessage(earlier.toString());
        });
    }

    @ParameterizedTest
    @FieldSource("EARLIER_ATTEMPTS")
    void an_exception_of_Braid_that_caused_another_tasks_failure_keeps_its_text(TaskRunnable<Exception> other) {
        Simulation.withSchedule(0, _ -> {
            Throwable thrown = catchThrowable(() -> CALLS.firstSuccess(List.of(true, false), isFirst -> {
                if (isFirst) {
                    throw new IOException("disk full");
                }
                Simulation.sleep(1);
                throw new IOException("lookup failed", catchThrowable(other::run));
            }));
            int last = thrown.getSuppressed().length - 1;

            assertThat(receiveWithoutBraid(thrown).getSuppressed()[last])
                    .hasMessage("lookup failed")
                    .cause()
                    .hasMessage(String.valueOf(thrown.getSuppressed()[last].getCause()));
        });
    }

    @Test
    void an_exception_that_Braid_throws_keeps_its_class_and_its_earlier_attempts() {
        Simulation.withSchedule(0, _ -> {
            Throwable thrown = catchThrowable(() -> TIMED.withRetry(Retry.times(1)).run(() -> Simulation.sleep(2)));

            try (var in = new ObjectInputStream(new ByteArrayInputStream(serialize(thrown)))) {
                var received = (Throwable) in.readObject();
                assertThat(received).isInstanceOf(TaskTimeoutException.class);
                assertThat(received.getSuppressed()).hasAtLeastOneElementOfType(TaskTimeoutException.class);
            }
        });
    }

    private static Throwable receiveWithoutBraid(Throwable thrown) throws Exception {
        try (var in = new ObjectInputStream(new ByteArrayInputStream(serialize(thrown))) {
            @Override
            protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
                return Class.forName(type.getName(), false, ClassLoader.getPlatformClassLoader());
            }
        }) {
            return (Throwable) in.readObject();
        }
    }

    private static byte[] serialize(Throwable thrown) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(thrown);
        }
        return bytes.toByteArray();
    }
}
