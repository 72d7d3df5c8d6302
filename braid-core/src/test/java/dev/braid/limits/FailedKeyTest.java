package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The later elements of a key whose task has failed do not run, and are not lost. An event's key is its first letter. */
class FailedKeyTest {

    private static final FanOut IN_ORDER = FanOut.limit(4).withLimitPer((String event) -> event.charAt(0), 1);

    enum Form {
        FOR_EACH,
        MAP,
        COLLECT,
        STREAM,
        STAGE;

        void run(FanOut policy, Stream<String> events, TaskFunction<String, String, Exception> apply) throws Exception {
            switch (this) {
                case FOR_EACH -> policy.forEach(events.iterator(), apply::apply);
                case MAP -> policy.map(events, apply);
                case COLLECT -> policy.collect(events, apply, Collectors.counting());
                case STREAM -> {
                    try (Stream<String> results = policy.stream(events, apply)) {
                        results.forEach(_ -> {});
                    }
                }
                case STAGE -> Pipeline.from(events).parallel(policy, apply).count();
            }
        }
    }

    /** Takes a second for each event, and fails on those that end with an exclamation mark. */
    private static TaskFunction<String, String, Exception> recordingIn(List<String> received) {
        return event -> {
            received.add(event);
            sleep(1);
            if (event.endsWith("!")) {
                throw new IOException(event + " rejected");
            }
            return event;
        };
    }

    @ParameterizedTest
    @EnumSource
    void P3_the_later_elements_go_to_the_exception_instead_of_the_function(Form form) {
        inManySchedules(_ -> {
            List<String> received = new CopyOnWriteArrayList<>();

            Throwable thrown = catchThrowable(() -> form.run(IN_ORDER, Stream.of("a1", "a2!", "a3", "a4"), recordingIn(received)));

            assertThat(received).containsExactly("a1", "a2!");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a3", "a4");
        });
    }

    @ParameterizedTest
    @EnumSource
    void P3_handlingUnstarted_receives_the_later_elements_instead(Form form) {
        inManySchedules(_ -> {
            List<String> requeued = new CopyOnWriteArrayList<>();
            FanOut policy = IN_ORDER.handlingUnstarted(String.class, requeued::add);

            Throwable thrown = catchThrowable(() -> form.run(policy, Stream.of("a1!", "a2"), recordingIn(new CopyOnWriteArrayList<>())));

            assertThat(requeued).containsExactly("a2");
            assertThat(FanOut.unstarted(thrown)).isEmpty();
        });
    }

    @Test
    void P3_an_element_that_the_iterator_returns_after_its_key_has_failed_does_not_run() {
        inManySchedules(simulation -> {
            List<String> received = new CopyOnWriteArrayList<>();
            Stream<String> events = Stream.of("a1!", "a2").peek(event -> simulation.sleepUninterruptibly(event.equals("a2") ? 5 : 0));

            Throwable thrown = catchThrowable(() -> IN_ORDER.map(events, recordingIn(received)));

            assertThat(received).containsExactly("a1!");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a2");
        });
    }

    @Test
    void P3_a_key_that_fails_while_another_is_cancelling_the_run_stops_too() {
        inManySchedules(simulation -> {
            Throwable thrown = catchThrowable(() -> IN_ORDER.forEach(Stream.of("a1", "b1", "a2", "b2"), event -> {
                simulation.sleepUninterruptibly(event.equals("a1") ? 1 : 2);
                throw new IOException(event + " rejected");
            }));

            assertThat(FanOut.unstarted(thrown)).containsExactly("a2", "b2");
        });
    }

    @Test
    void P3_after_a_successful_early_stop_the_function_receives_every_element() {
        inManySchedules(simulation -> {
            List<String> received = new CopyOnWriteArrayList<>();

            String first = IN_ORDER.firstSuccess(Stream.of("a1", "b1", "a2", "b2"), event -> {
                received.add(event);
                simulation.sleepUninterruptibly(event.equals("a1") ? 1 : 2);
                if (event.equals("b1")) {
                    throw new IOException("rejected");
                }
                return event;
            });

            assertThat(first).isEqualTo("a1");
            assertThat(received).containsExactlyInAnyOrder("a1", "a2", "b1", "b2");
        });
    }

    @Test
    void P3_after_the_successful_early_stop_of_an_enclosing_call_the_function_receives_every_element() {
        inManySchedules(simulation -> {
            List<String> received = new CopyOnWriteArrayList<>();

            List<String> winner = FanOut.unlimited().race(
                    () -> IN_ORDER.map(Stream.of("a1", "a2", "a3"), event -> {
                        received.add(event);
                        simulation.sleepUninterruptibly(2);
                        throw new IOException("send aborted");
                    }),
                    () -> {
                        sleep(1);
                        return List.of("cached");
                    });

            assertThat(winner).containsExactly("cached");
            assertThat(received).containsExactly("a1", "a2", "a3");
        });
    }

    @Test
    void P3_after_a_stream_is_closed_early_the_function_receives_every_element() {
        inManySchedules(_ -> {
            List<String> received = new CopyOnWriteArrayList<>();

            try (Stream<String> results = IN_ORDER.stream(Stream.of("a1", "a2", "a3"), recordingIn(received))) {
                assertThat(results.findFirst()).hasValue("a1");
            }

            assertThat(received).containsExactly("a1", "a2", "a3");
        });
    }

    @Test
    void P3_closing_a_stream_throws_an_unseen_failure_that_has_withheld_elements() {
        inManySchedules(_ -> {
            Stream<String> results = IN_ORDER.stream(Stream.of("a1", "a2!", "a3"), recordingIn(new CopyOnWriteArrayList<>()));
            assertThat(results.iterator().next()).isEqualTo("a1");
            Simulation.sleep(5);

            Throwable thrown = catchThrowable(results::close);

            assertThat(thrown).hasRootCauseMessage("a2! rejected");
            assertThat(FanOut.unstarted(thrown)).containsExactly("a3");
        });
    }

    @Test
    void P3_partial_outcomes_withhold_nothing_from_the_function() {
        inManySchedules(simulation -> {
            List<String> received = new CopyOnWriteArrayList<>();

            IN_ORDER.withTimeout(ofSeconds(1)).withPartialOnDeadline().outcomes(Stream.of("a1", "a2"), event -> {
                received.add(event);
                simulation.sleepUninterruptibly(2);
                throw new IOException("rejected");
            });

            assertThat(received).containsExactly("a1", "a2");
        });
    }
}
