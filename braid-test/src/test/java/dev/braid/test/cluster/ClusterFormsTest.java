package dev.braid.test.cluster;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.engine.RemoteConsumer;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every form produces the same result on a cluster as it does locally, for every kind of input and every way of terminating. */
class ClusterFormsTest {

    enum Form {
        map,
        forEach,
        outcomes,
        firstSuccess,
        quorum,
        collect,
        stream
    }

    enum Source {
        COLLECTION(Collection.class),
        ITERATOR(Iterator.class),
        STREAM(Stream.class),
        MAP(Map.class);

        private final Class<?> type;

        Source(Class<?> type) {
            this.type = type;
        }

        Object of(List<Step> steps) {
            return switch (this) {
                case COLLECTION -> steps;
                case ITERATOR -> steps.iterator();
                case STREAM -> steps.stream();
                case MAP -> steps.stream().collect(Collectors.toMap(step -> "step " + step.number, step -> step, (a, _) -> a, LinkedHashMap::new));
            };
        }
    }

    /** A task with a unique duration, so that the completion order is the same locally and on a cluster. */
    record Step(int number, String result) implements Serializable {

        String run() throws IOException, InterruptedException {
            Context.sleep(ofMillis(200L * number));
            return switch (result) {
                case "null" -> null;
                case "failure" -> throw new IOException("step " + number + " failed");
                default -> result;
            };
        }
    }

    enum End {
        EMPTY(FanOut.unlimited()),
        SUCCESS(FanOut.unlimited(), "d", "c", "b", "a"),
        NULL_RESULTS(FanOut.unlimited(), "null", "b", "null"),
        ONE_FAILURE(FanOut.unlimited(), "a", "failure", "c", "d"),
        FAILURES(FanOut.unlimited(), "failure", "failure", "failure"),
        TOLERATED_FAILURE(FanOut.unlimited().tolerating(1), "a", "failure", "c"),
        TOO_MANY_FAILURES(FanOut.unlimited().tolerating(1), "a", "failure", "failure", "d"),
        ONE_AT_A_TIME(FanOut.limit(1), "a", "b", "failure", "d"),
        DEADLINE(FanOut.unlimited().withTimeout(ofMillis(300)), "a", "b", "c"),
        PARTIAL_AT_DEADLINE(FanOut.unlimited().withTimeout(ofMillis(500)).withPartialOnDeadline(), "a", "b", "c"),
        INTERRUPT(FanOut.unlimited(), "a", "b", "c");

        @SuppressWarnings("ImmutableEnumChecker") // FanOut is immutable
        private final FanOut policy;

        @SuppressWarnings("ImmutableEnumChecker") // never modified after construction
        private final List<Step> steps = new ArrayList<>();

        End(FanOut policy, String... results) {
            this.policy = policy.withName("steps");
            for (String result : results) {
                steps.add(new Step(steps.size() + 1, result));
            }
        }
    }

    static Stream<Arguments> all() {
        return Arrays.stream(Form.values())
                .flatMap(form -> Arrays.stream(Source.values())
                        .flatMap(source -> Arrays.stream(End.values()).map(end -> Arguments.of(form, source, end))));
    }

    @ParameterizedTest
    @MethodSource("all")
    void each_form_produces_the_same_result_on_a_cluster_as_locally(Form form, Source source, End end) throws Exception {
        List<Object> local = VirtualTime.call(() -> result(form, source, end, FanOut.class, end.policy));
        List<Object> remote = VirtualTime.call(
                () -> result(form, source, end, RemoteFanOut.class, end.policy.on(TestCluster.of("a", "b", "c"))));

        assertThat(remote).isEqualTo(local);
    }

    /** Returns the results that the caller receives, in order, followed by any exception and by the caller's interrupt status. */
    private static List<Object> result(Form form, Source source, End end, Class<?> type, Object policy) throws Exception {
        List<Object> received = new ArrayList<>();
        Thread interrupter = interrupter(end);
        try {
            Object result = call(form, source, end, type, policy);
            if (result instanceof Stream<?> stream) {
                try (stream) {
                    stream.forEach(received::add);
                }
            } else {
                received.add(comparable(result));
            }
        } catch (Throwable thrown) {
            received.add(comparable(thrown));
        }
        interrupter.interrupt();
        interrupter.join();
        received.add("interrupted: " + Thread.interrupted());
        return received;
    }

    private static Thread interrupter(End end) {
        Thread caller = Thread.currentThread();
        Thread interrupter = VirtualTime.threads().newThread(() -> {
            try {
                Context.sleep(ofMillis(end == End.INTERRUPT ? 300 : 60_000));
                caller.interrupt();
            } catch (InterruptedException e) {
                // the call finished first, so there is nothing to interrupt
            }
        });
        interrupter.start();
        return interrupter;
    }

    private static Object call(Form form, Source source, End end, Class<?> type, Object policy) throws Throwable {
        List<Object> arguments = new ArrayList<>(List.of(source.of(end.steps)));
        switch (form) {
            case forEach -> arguments.add((RemoteConsumer<Step, Exception>) Step::run);
            case quorum -> {
                arguments.addFirst(2);
                arguments.add((RemoteFunction<Step, String, Exception>) Step::run);
            }
            case collect -> {
                arguments.add((RemoteFunction<Step, String, Exception>) Step::run);
                arguments.add(Collectors.mapping(String::valueOf, Collectors.joining(", ")));
            }
            default -> arguments.add((RemoteFunction<Step, String, Exception>) Step::run);
        }
        Method method = Arrays.stream(type.getMethods())
                .filter(each -> each.getName().equals(form.name()) && List.of(each.getParameterTypes()).contains(source.type))
                .findFirst()
                .orElseThrow();
        try {
            return method.invoke(policy, arguments.toArray());
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /**
     * Converts a result into a value that can be compared across runs. Exceptions do not implement {@code equals}, and they contain stack
     * details that differ between runs.
     */
    private static Object comparable(Object result) {
        return switch (result) {
            case null -> "null";
            case DeadlineExceededException e -> List.of(e.getClass(), e.done(), e.waiting(), e.running().size());
            case Throwable thrown -> List.of(thrown.getClass(), String.valueOf(thrown.getMessage()));
            case Outcome.Failure<?>(Throwable exception, int attempts) -> List.of("failure", comparable(exception), attempts);
            case Outcome.Cancelled<?>(Throwable cause, var thrown, int attempts) ->
                List.of("cancelled", comparable(cause), thrown.map(each -> comparable(each)), attempts);
            case List<?> list -> list.stream().map(each -> comparable(each)).toList();
            case Map<?, ?> map -> map.entrySet().stream().map(each -> List.of(each.getKey(), comparable(each.getValue()))).toList();
            default -> result;
        };
    }

    @VirtualTimeTest(schedules = 10)
    void the_threads_that_read_an_iterator_stay_alive_until_the_iterator_is_exhausted() throws Exception {
        List<Thread> readers = new ArrayList<>();
        Stream<Integer> slow = Stream.generate(() -> {
            assertThatCode(() -> Context.sleep(ofMillis(100))).doesNotThrowAnyException();
            readers.add(Thread.currentThread());
            assertThat(readers).allMatch(Thread::isAlive);
            return 1;
        });

        assertThat(FanOut.unlimited().on(TestCluster.of("a")).map(slow.limit(20), number -> number)).hasSize(20);
    }
}
