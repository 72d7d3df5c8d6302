package dev.braid.test.drain;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;

import dev.braid.Outcome;
import dev.braid.pipeline.Pipeline;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The shape of a pipeline with a first parallel stage, and what drains it.
 *
 * @param before the stage between the source and the first parallel stage
 * @param after the stage that follows the first parallel stage
 * @param triggering the element whose task fails or requests the drain
 */
record PipelineShape(
        Source source, Step before, Place place, Order order, Option option, Step after, Sink sink, Trigger trigger, int triggering) {

    /** The number of elements in a source. */
    static final int SIZE = 24;

    static PipelineShape random(RandomGenerator random) {
        return new PipelineShape(
                any(Source.values(), random),
                oftenFirst(Step.values(), random),
                oftenFirst(Place.values(), random),
                any(Order.values(), random),
                oftenFirst(Option.values(), random),
                oftenFirst(Step.values(), random),
                any(Sink.values(), random),
                any(Trigger.values(), random),
                random.nextInt(SIZE));
    }

    private static <T> T any(T[] values, RandomGenerator random) {
        return values[random.nextInt(values.length)];
    }

    private static <T> T oftenFirst(T[] values, RandomGenerator random) {
        return random.nextInt(3) == 0 ? values[0] : any(values, random);
    }

    enum Source { LIST, ITERATOR, STREAM, USING, UNFOLD, GENERATOR, CHANNEL, PUBLISHER }

    /** Where the first parallel stage is. The last four have a second source, with a first stage of its own. */
    enum Place { MAIN_PATH, BALANCE, PARTITION, CONCATENATED_BRANCHES, GROUP_BY, FLAT_MAP, MERGE, INTERLEAVE, MERGE_SORTED, CONCAT }

    enum Order { INPUT, COMPLETION, KEY }

    enum Option { NONE, THREAD_PER_TASK, WINDOW, HANDLER, PER_CORE }

    enum Sink { FOR_EACH, PARALLEL, ON_CALLER, STREAM, COLLECT, CHANNEL, WRITE, GATHERER, PUBLISHER, REDUCE }

    enum Trigger {
        REQUEST, REQUEST_BY_TASK, FAILURE, LATER_FAILURE, LATER_FAILURE_IN_FLAT_MAP, LATER_FAILURE_IN_GROUP;

        boolean failsLater() {
            return compareTo(LATER_FAILURE) >= 0;
        }
    }

    /** A stage that emits elements of its input. */
    enum Step {
        NONE, BUFFER, THROTTLE, CONCAT, MERGE, INTERLEAVE, PARTITION, BROADCAST, BALANCE, GROUP_BY, MAP_ERROR, IDLE_TIMEOUT, TAKE,
        BATCH, TIMED_BATCH, FLAT_MAP, OUTCOMES, SLIDING, ZIP, DEBOUNCE, SAMPLE;

        /** Returns whether the stage may drop elements by design. */
        boolean drops() {
            return compareTo(SLIDING) >= 0;
        }

        /** Returns whether a function receives the results, after which no discard handler gets them. */
        boolean receives() {
            return compareTo(BATCH) >= 0 && compareTo(ZIP) <= 0;
        }

        <T> Pipeline<T> addTo(Pipeline<T> input, RandomGenerator random) {
            return switch (this) {
                case NONE -> input;
                case BUFFER -> input.buffer(3);
                case THROTTLE -> input.throttle(1, ofMillis(6));
                case CONCAT -> input.concat(Pipeline.empty());
                case MERGE -> input.merge(Pipeline.empty());
                case INTERLEAVE -> input.interleave(Pipeline.empty());
                case PARTITION -> input.partition(_ -> random.nextBoolean(), Pipeline::merge);
                case BROADCAST -> input.broadcast(2, branches -> branches.getFirst().merge(branches.getLast().drop(Long.MAX_VALUE)));
                case BALANCE -> input.balance(2, branch -> branch);
                case GROUP_BY -> input.groupBy(_ -> random.nextInt(3), 3, (_, group) -> group);
                case MAP_ERROR -> input.mapError(IllegalStateException::new);
                case IDLE_TIMEOUT -> input.idleTimeout(ofHours(1));
                case TAKE -> input.take(3 * SIZE);
                case BATCH -> input.batch(5).flatMapAll(all -> all);
                case TIMED_BATCH -> input.batch(5, ofMillis(8)).flatMapAll(all -> all);
                case FLAT_MAP -> input.flatMap(Pipeline::of);
                case OUTCOMES -> input.outcomes().filter(outcome -> outcome instanceof Outcome.Success).map(Outcome::getOrThrow);
                case SLIDING -> input.sliding(2).map(List::getLast);
                case ZIP -> input.zip(Pipeline.range(0, 3 * SIZE), (element, _) -> element);
                case DEBOUNCE -> input.debounce(ofMillis(2));
                case SAMPLE -> input.sample(ofMillis(2));
            };
        }
    }
}
