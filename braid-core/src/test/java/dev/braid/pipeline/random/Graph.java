package dev.braid.pipeline.random;

import dev.braid.pipeline.Overflow;
import java.util.List;
import java.util.stream.Collectors;

/** The source and the stages of a random pipeline. */
record Graph(Source source, List<Stage> stages) {

    /**
     * A source.
     *
     * @param failsAt the index at which the source throws instead of emitting an element, or -1 if it never fails
     * @param fn decides how long each element takes
     */
    record Source(Kind kind, List<Integer> values, int failsAt, Fn fn, ResourceUse resourceUse) {
        enum Kind {
            COLLECTION,
            ITERATOR,
            GENERATE,
            UNFOLD,
            TICKS,
            CHANNEL
        }

        String tag() {
            return "source" + fn.id();
        }

        @Override
        public String toString() {
            String resource = switch (resourceUse) {
                case NO_RESOURCE -> "";
                case CLOSES -> "using a resource: ";
                case FAILS_TO_OPEN, FAILS_TO_CLOSE -> "using a resource that " + resourceUse + ": ";
            };
            return resource + kind + " "
                    + (values.size() < 20 ? values : values.getFirst() + " … " + values.getLast())
                    + (failsAt < 0 ? "" : " failing at " + failsAt) + " " + fn;
        }
    }

    /** Whether the source uses a resource, and whether opening or closing that resource fails. */
    enum ResourceUse {
        NO_RESOURCE,
        CLOSES,
        FAILS_TO_OPEN,
        FAILS_TO_CLOSE
    }

    /** A stage of a random pipeline. Stages that take the same parameters share a record type. */
    sealed interface Stage {

        /** A stage that calls a function for each element. */
        record Each(Each.Form form, Fn fn) implements Stage {
            enum Form {
                MAP,
                FILTER,
                FLAT_MAP,
                PEEK,
                TAKE_WHILE,
                DROP_WHILE,
                SCAN,
                WEIGHT_BATCH
            }
        }

        /** A stage that takes a count as its parameter. */
        record CountStage(CountStage.Form form, int n) implements Stage {
            enum Form {
                TAKE,
                DROP,
                DISTINCT,
                DISTINCT_WITHIN,
                BATCH,
                SLIDING,
                BUFFER,
                DROP_OLDEST,
                DROP_NEWEST
            }

            Overflow overflow() {
                return form == CountStage.Form.DROP_OLDEST ? Overflow.DROP_OLDEST : Overflow.DROP_NEWEST;
            }
        }

        /** A stage that takes a duration as a parameter. */
        record TimeStage(TimeStage.Form form, int n, int millis) implements Stage {
            enum Form {
                BATCH,
                WEIGHT_BATCH,
                IDLE_TIMEOUT,
                THROTTLE,
                DEBOUNCE,
                SAMPLE
            }
        }

        /** A stage that handles or transforms failed elements. */
        record FailureStage(FailureStage.Form form, Fn fn) implements Stage {
            enum Form {
                OUTCOMES,
                RECOVER,
                MAP_ERROR,
                DROP_FAILED
            }

            boolean handles() {
                return form != FailureStage.Form.MAP_ERROR;
            }
        }

        /** A parallel stage. A value of 0 means that the parameter is not set. */
        record Parallel(Order order, int limit, int window, int attempts, int timeoutMillis, Fn fn) implements Stage {
            enum Order {
                INPUT,
                COMPLETION,
                KEY
            }
        }

        /** Joins the stream with another pipeline. */
        record Join(JoinKind joinKind, Graph other, Fn fn) implements Stage {}

        /** Splits the stream into two branches and joins them. */
        record Split(boolean broadcast, Fn fn, List<Stage> first, List<Stage> second, JoinKind joinKind) implements Stage {
            @Override
            public String toString() {
                return (broadcast ? "broadcast" : "partition by " + fn) + " " + first + " " + joinKind + " " + second;
            }
        }

        /** Distributes elements across {@code n} identical branches, or across groups with at most {@code n} open at a time. */
        record UniformBranches(boolean balance, int n, Fn fn, List<Stage> branch) implements Stage {
            @Override
            public String toString() {
                return (balance ? "balance" : "groupByEvicting " + fn) + " " + n + " " + branch;
            }
        }
    }

    /** How two streams are joined. */
    enum JoinKind {
        MERGE,
        CONCAT,
        INTERLEAVE,
        SORTED,
        ZIP
    }

    static boolean handles(List<Stage> stages, int i, boolean handledBehind) {
        return handledBehind || stages.subList(i, stages.size()).stream().anyMatch(Graph::handles);
    }

    private static boolean handles(Stage stage) {
        return switch (stage) {
            case Stage.FailureStage failed -> failed.handles();
            case Stage.Split split ->
                handles(split.first(), 0, false) && (!split.broadcast() || handles(split.second(), 0, false));
            case Stage.UniformBranches branches -> branches.balance() && handles(branches.branch(), 0, false);
            default -> false;
        };
    }

    @Override
    public String toString() {
        return stages.stream()
                .map(stage -> "\n  " + stage.toString().replace("\n", "\n  "))
                .collect(Collectors.joining("", source.toString(), ""));
    }
}
