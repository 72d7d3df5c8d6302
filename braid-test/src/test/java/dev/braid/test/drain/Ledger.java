package dev.braid.test.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.test.Recording;
import dev.braid.test.RecordingObserver;
import dev.braid.test.drain.PipelineShape.Order;
import dev.braid.test.drain.PipelineShape.Place;
import dev.braid.test.drain.PipelineShape.Step;
import dev.braid.test.drain.PipelineShape.Trigger;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records what became of each element of a drained pipeline, and checks that the entries add up. */
final class Ledger {

    /** An input of the first parallel stage. */
    record Element(int id) {}

    /** An output of the first parallel stage. */
    record Result(int id) {}

    final List<Integer> taken = new CopyOnWriteArrayList<>();
    final List<Integer> takenAfterDrain = new CopyOnWriteArrayList<>();
    final List<Integer> unstarted = new CopyOnWriteArrayList<>();
    final CopyOnWriteArrayList<Integer> started = new CopyOnWriteArrayList<>();
    final List<Integer> startedAfterDrain = new CopyOnWriteArrayList<>();
    final List<Integer> interrupted = new CopyOnWriteArrayList<>();
    final CopyOnWriteArrayList<Integer> finished = new CopyOnWriteArrayList<>();
    final List<Integer> received = new CopyOnWriteArrayList<>();

    /** The results that were discarded, or that a later stage failed on or reported as unstarted. */
    final List<Integer> givenUp = new CopyOnWriteArrayList<>();

    final List<Integer> openResources = new CopyOnWriteArrayList<>();
    final List<IOException> failures = new CopyOnWriteArrayList<>();
    final RecordingObserver observer = new RecordingObserver();

    void check(PipelineShape shape, @Nullable Throwable thrown) {
        assertThat(interrupted).as("interrupted").isEmpty();
        assertThat(openResources).as("open resources").isEmpty();
        // Each source may finish its read, and each first stage may start the element that it was waiting for.
        assertThat(takenAfterDrain).as("taken after the drain").hasSizeLessThanOrEqualTo(2);
        assertThat(startedAfterDrain).as("started after the drain").hasSizeLessThanOrEqualTo(shape.place() == Place.MAIN_PATH ? 1 : 2);
        if (thrown == null) {
            checkComplete(shape);
        } else {
            checkException(thrown);
            FanOut.unstarted(thrown).forEach(element -> unstarted.add(((Element) element).id()));
        }
        checkElements(shape);
        checkResults(shape);
        if (failures.isEmpty()) {
            assertThat(observer.recording().events()).as("events").noneMatch(Ledger::showsFailure);
        }
    }

    /** Checks what still holds if a cancellation has cut the drain short. */
    void checkCancelled(@Nullable Throwable thrown) {
        assertThat(openResources).as("open resources").isEmpty();
        if (thrown != null) {
            FanOut.unstarted(thrown).forEach(element -> unstarted.add(((Element) element).id()));
        }
        assertThat(Stream.concat(started.stream(), unstarted.stream())).as("started or reported").doesNotHaveDuplicates();
    }

    private void checkComplete(PipelineShape shape) {
        if (shape.trigger() != Trigger.FAILURE || shape.after() != Step.OUTCOMES) {
            assertThat(failures).as("the failures of a successful run").isEmpty();
        }
        if (!shape.before().drops()) {
            assertThat(started).as("the tasks of a successful run").containsAll(Batch.numbers(PipelineShape.SIZE));
        }
        if (!shape.after().drops()) {
            assertThat(received).as("the results of a successful run").containsExactlyInAnyOrderElementsOf(finished);
        }
    }

    private void checkException(Throwable thrown) {
        if (failures.isEmpty()) {
            assertThat(thrown).isInstanceOf(CancelledException.class).hasMessageContaining("drain");
        } else {
            assertThat(Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)).as("causes").containsAll(failures);
            assertThat(thrown).isNotInstanceOf(CancelledException.class);
            assertThat(thrown.getSuppressed()).as("suppressed").noneMatch(CancelledException.class::isInstance);
        }
    }

    private void checkElements(PipelineShape shape) {
        List<Integer> handedOver = Stream.concat(started.stream(), unstarted.stream()).toList();
        assertThat(handedOver).as("started or reported").doesNotHaveDuplicates();
        assertThat(started).as("started, and so finished")
                .allMatch(id -> finished.contains(id) || (shape.trigger() == Trigger.FAILURE && id == shape.triggering()));
        if (!shape.before().drops() && shape.place() != Place.FLAT_MAP && shape.place() != Place.CONCATENATED_BRANCHES) {
            assertThat(taken).as("taken, and so started or reported").allMatch(handedOver::contains);
        }
    }

    private void checkResults(PipelineShape shape) {
        List<Integer> settled = Stream.concat(received.stream(), givenUp.stream()).toList();
        assertThat(settled).as("received or given up").doesNotHaveDuplicates();
        if (!shape.after().receives() && shape.trigger() != Trigger.LATER_FAILURE_IN_FLAT_MAP) {
            assertThat(finished).as("finished, and so received or given up").allMatch(settled::contains);
        }
        boolean needsOrder = shape.order() == Order.INPUT || shape.place() == Place.MERGE_SORTED;
        if (!needsOrder && !shape.after().drops() && !shape.trigger().failsLater()) {
            assertThat(finished).as("finished, and so received").allMatch(received::contains);
        }
    }

    private static boolean showsFailure(Recording.Event event) {
        return switch (event) {
            case Recording.RunEnded ended -> ended.summary().end() == Observer.End.FAILED;
            case Recording.TaskEnded ended -> ended.outcome() instanceof Outcome.Failure;
            default -> false;
        };
    }
}
