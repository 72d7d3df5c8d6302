package dev.braid.internal.run;

import static dev.braid.support.FlightRecording.ALL;
import static dev.braid.support.FlightRecording.DEFAULT;
import static dev.braid.support.FlightRecording.ONLY_RUNS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.observe.RunObservation;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.support.FlightRecording;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import jdk.jfr.Recording;
import jdk.jfr.RecordingState;
import org.junit.jupiter.api.Test;

/** Tests which instrumentation is active in a run, with and without a Flight Recorder recording. */
class RecordedRunTest {

    private static final FanOut CRAWL = FanOut.limit(1).withName("crawl");

    @Test
    void without_a_recording_a_run_is_not_observed() throws Exception {
        RunPlan policy = Policy.planOf(CRAWL);
        assertThat(policy.observation(OptionalLong.empty(), ObserverSnapshot.NONE)).isNull();

        try (Recording recording = FlightRecording.start(DEFAULT)) {
            assertThat(policy.observation(OptionalLong.empty(), ObserverSnapshot.NONE)).isNotNull();
            recording.stop();
        }

        assertThat(policy.observation(OptionalLong.empty(), ObserverSnapshot.NONE))
                .as("the observation after the recording has stopped").isNull();
        try (Recording others = FlightRecording.start(Map.of("dev.braid.Run#enabled", "false", "dev.braid.Task#enabled", "false"))) {
            assertThat(others.getState()).isEqualTo(RecordingState.RUNNING);
            assertThat(policy.observation(OptionalLong.empty(), ObserverSnapshot.NONE)).isNull();
        }
    }

    @Test
    void tasks_are_not_observed_if_only_run_events_are_recorded() throws Exception {
        try (Recording recording = FlightRecording.start(ONLY_RUNS)) {
            assertThat(Policy.planOf(CRAWL).observation(OptionalLong.empty(), ObserverSnapshot.NONE))
                    .isNotNull()
                    .returns(false, RunObservation::observesTasks);

            CRAWL.forEach(List.of(1, 2), task -> assertThat(CurrentTask.observation()).isNull());
            CRAWL.withTimeout(ofSeconds(60)).forEach(List.of(1), task -> assertThat(CurrentTask.observation()).isNull());

            FlightRecording recorded = FlightRecording.stop(recording);
            assertThat(recorded.events()).hasSize(2);
            assertThat(recorded.runs()).extracting(FlightRecording::counts).containsExactlyInAnyOrder(
                    List.of(2L, 0L, 0L, 0L), List.of(1L, 0L, 0L, 0L));
        }
    }

    @Test
    void recording_does_not_wrap_functions() throws Exception {
        try (Recording _ = FlightRecording.start(ALL)) {
            assertThat(ContextSnapshot.capture(Policy.planOf(CRAWL)).isEmpty()).isTrue();
        }
    }
}
