package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.TaskFunction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Tracks the calls to a pipeline's functions and the resources that are open. A test can inject an action, such as failing or blocking,
 * into one function for one element.
 */
final class PipelineProbe {

    /** The functions into which an action can be injected. {@code BEFORE} and {@code AFTER} surround the {@link Boundary} stage. */
    enum Place {
        OPEN,
        SOURCE,
        BEFORE,
        AFTER,
        SINK,
        CLOSE
    }

    /** An action to inject into a function. */
    @FunctionalInterface
    interface Action {
        void run() throws Exception;
    }

    private final Place place;
    private final int element;
    private final Action action;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicInteger requested = new AtomicInteger();
    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final List<Integer> arrived = Collections.synchronizedList(new ArrayList<>());

    /** Creates a probe that runs {@code action} when the function at {@code place} is called for {@code element}. */
    PipelineProbe(Place place, int element, Action action) {
        this.place = place;
        this.element = element;
        this.action = action;
    }

    static PipelineProbe withoutAction() {
        return new PipelineProbe(Place.SOURCE, -1, () -> {});
    }

    /** Wraps {@code function} so that its calls are recorded. */
    <R> TaskFunction<Integer, R, Exception> probe(Place at, TaskFunction<Integer, R, Exception> function) {
        return argument -> {
            running.incrementAndGet();
            calls.incrementAndGet();
            try {
                if (at == place && argument == element) {
                    action.run();
                }
                return function.apply(argument);
            } finally {
                Thread.yield(); // widens the race, to expose a caller that returns without waiting for this function
                Thread.yield();
                running.decrementAndGet();
            }
        };
    }

    /** Emits the integers from 0 to {@code end}, exclusive, from a resource that is opened and closed. */
    Pipeline<Integer> elements(int end) {
        return Pipeline.using(
                () -> probe(Place.OPEN, _ -> opened.incrementAndGet()).apply(element),
                _ -> Pipeline.unfold(0, probe(Place.SOURCE, number -> next(number, end))),
                _ -> probe(Place.CLOSE, _ -> closed.incrementAndGet()).apply(element));
    }

    private Optional<Unfolded<Integer, Integer>> next(int number, int end) {
        requested.incrementAndGet();
        return number == end ? Optional.empty() : Optional.of(new Unfolded<>(number, number + 1));
    }

    /** Returns a pipeline with a function on each side of the boundary stage. */
    Pipeline<Integer> pipeline(Boundary boundary, int end) {
        return boundary.applyTo(elements(end).map(probe(Place.BEFORE, number -> number))).map(probe(Place.AFTER, number -> number));
    }

    /** The sink's function. */
    void sink(Integer arriving) throws Exception {
        probe(Place.SINK, arrived::add).apply(arriving);
    }

    /** Returns the elements that reached the sink. */
    List<Integer> arrived() {
        return List.copyOf(arrived);
    }

    /** Returns how often the source was asked for an element. */
    int requested() {
        return requested.get();
    }

    int calls() {
        return calls.get();
    }

    int timesOpened() {
        return opened.get();
    }

    /** Asserts that no function is running, and that each opened resource was closed once. */
    void assertEnded() {
        assertThat(running).as("functions that are still running").hasValue(0);
        int closeCalls = place == Place.CLOSE ? closed.get() + 1 : closed.get();
        assertThat(closeCalls).as("each opened resource must be closed once").isEqualTo(opened.get());
    }

    /** Returns a pipeline of the integers from 0, inclusive, to {@code end}, exclusive. */
    static Pipeline<Integer> upTo(int end) {
        return Pipeline.from(IntStream.range(0, end).boxed().toList());
    }
}
