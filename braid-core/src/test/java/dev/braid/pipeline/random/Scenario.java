package dev.braid.pipeline.random;

/**
 * Describes a random pipeline, its sink, and the way in which the run is cancelled.
 *
 * @param schedule the seed that determines the order in which threads run
 */
record Scenario(Graph graph, Sink sink, Cancellation cancellation, long schedule) {

    /**
     * A sink.
     *
     * @param n the number of elements after which a reader stops
     */
    record Sink(Form form, Fn fn, int n) {
        enum Form {
            TO_LIST,
            FOR_EACH,
            FOR_EACH_PARALLEL,
            FOR_EACH_ON_CALLER,
            COLLECT,
            REDUCE,
            REDUCE_PARALLEL,
            FOLD,
            COUNT,
            FIRST,
            ANY,
            ALL,
            INTO,
            STREAM,
            PUBLISHER
        }
    }

    /** What cancels the run, and when. */
    record Cancellation(By by, int atMillis) {
        enum By {
            NOBODY,
            DEADLINE,
            PARENT,
            INTERRUPT
        }
    }

    Scenario with(Graph other) {
        return new Scenario(other, sink, cancellation, schedule);
    }

    Scenario onSchedule(long other) {
        return new Scenario(graph, sink, cancellation, other);
    }

    @Override
    public String toString() {
        return graph + "\n  " + sink + "\n  " + cancellation + ", schedule " + schedule;
    }
}
