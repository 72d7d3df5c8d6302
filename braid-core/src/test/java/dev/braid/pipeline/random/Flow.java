package dev.braid.pipeline.random;

import static dev.braid.pipeline.random.Flow.Amount.ALL;
import static dev.braid.pipeline.random.Flow.Amount.NONE;
import static dev.braid.pipeline.random.Flow.Amount.PREFIX;
import static dev.braid.pipeline.random.Flow.Amount.SOME;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes the possible outputs of a stage, to the extent that the scenario determines them.
 *
 * @param strands the expected items, as ordered sequences that may be interleaved in any way
 * @param beforeEnd which of the items are emitted if the stream completes normally
 * @param beforeFailure which of the items are emitted if the stream fails
 * @param failures the failures that may terminate the stream
 * @param minimum the minimum number of elements emitted if the stream completes normally
 * @param known false if nothing is known about the items and failures
 */
record Flow(List<List<Item>> strands, Amount beforeEnd, Amount beforeFailure, Set<String> failures, int minimum, boolean known) {

    /** Specifies which of the expected items are emitted. */
    enum Amount {
        /** The outcome that this amount describes, completion or failure, cannot occur. */
        NONE,
        /** Any subset of the items. */
        SOME,
        /** A prefix of each strand. */
        PREFIX,
        ALL;

        Amount atMost(Amount maxAmount) {
            return this == NONE || compareTo(maxAmount) < 0 ? this : maxAmount;
        }

        /** Returns the amount that applies if the items may be reordered, in which case a prefix becomes an arbitrary subset. */
        Amount unordered() {
            return this == PREFIX ? SOME : this;
        }

        /** Returns the smaller of the two amounts, ignoring an amount that is {@link #NONE}. */
        Amount or(Amount other) {
            return this == NONE ? other : other == NONE ? this : atMost(other);
        }
    }

    /**
     * An element or a failed element.
     *
     * @param attempts the number of attempts, if the item comes out of a parallel stage
     */
    record Item(int value, @Nullable String failure, int attempts) {

        Item(int value) {
            this(value, null, 1);
        }

        static Item failed(String failure) {
            return new Item(0, failure, 1);
        }

        boolean isFailed() {
            return failure != null;
        }

        Item withAttempts(int attemptsMade) {
            return new Item(value, failure, attemptsMade);
        }

        @Override
        public String toString() {
            return failure == null ? "" + value : "!" + failure;
        }
    }

    /** A stage's output for one input item: either the items that replace the input item, or a failure that terminates the stream. */
    record Step(List<Item> items, @Nullable String failure) {
        static Step of(Item... items) {
            return new Step(List.of(items), null);
        }

        static Step failing(String failure, boolean handled) {
            return handled ? of(Item.failed(failure)) : new Step(List.of(), failure);
        }
    }

    static final Flow UNKNOWN = new Flow(List.of(), SOME, SOME, Set.of(), 0, false);

    static Flow of(List<Item> items) {
        return new Flow(List.of(items), ALL, NONE, Set.of(), 0, true);
    }

    boolean isSingle() {
        return known && strands.size() <= 1;
    }

    /** Whether the stream may stop after any of its items. */
    boolean mayStopAnywhere() {
        return beforeEnd == PREFIX || beforeFailure == PREFIX;
    }

    /** Returns whether the items are emitted in a fixed order, without gaps. */
    boolean isDense() {
        return isSingle() && beforeEnd != SOME && beforeFailure != SOME;
    }

    List<Item> items() {
        return strands.stream().flatMap(List::stream).toList();
    }

    int values() {
        return (int) items().stream().filter(item -> !item.isFailed()).count();
    }

    Flow with(List<List<Item>> others) {
        return new Flow(others, beforeEnd, beforeFailure, failures, 0, known);
    }

    Flow withAmounts(Amount otherBeforeEnd, Amount otherBeforeFailure, Set<String> otherFailures) {
        return new Flow(strands, otherBeforeEnd, otherFailures.isEmpty() ? NONE : otherBeforeFailure, otherFailures, 0, known);
    }

    /** Returns this flow as branches see it. To a branch, an input failure looks like normal completion. */
    Flow withoutFailures() {
        return withAmounts(beforeEnd.or(beforeFailure), NONE, Set.of());
    }

    /** Returns a copy of this flow in which any item may be missing. */
    Flow subset() {
        return known ? withAmounts(beforeEnd.atMost(SOME), beforeFailure.atMost(SOME), failures) : this;
    }

    /** Returns a copy of this flow whose items may arrive in any order. */
    Flow shuffled() {
        return with(items().stream().map(List::of).toList())
                .withAmounts(beforeEnd.unordered(), beforeFailure.unordered(), failures);
    }

    /** Returns a copy of this flow that may also fail at any time with one of the failures in {@code more}. */
    Flow orFailing(Set<String> more) {
        return more.isEmpty()
                ? this
                : withAmounts(beforeEnd, beforeFailure == NONE ? PREFIX : beforeFailure.atMost(PREFIX), union(failures, more));
    }

    static Set<String> union(Set<String> some, Set<String> others) {
        Set<String> both = new HashSet<>(some);
        both.addAll(others);
        return both;
    }

    Flow mapFailures(UnaryOperator<String> function) {
        Set<String> mapped = new HashSet<>();
        failures.forEach(failure -> mapped.add(function.apply(failure)));
        return new Flow(strands, beforeEnd, beforeFailure, mapped, minimum, known);
    }

    /** Returns the output of a stage that applies {@code function} to each item of this flow. */
    Flow each(Function<Item, Step> function) {
        if (!known) {
            return this;
        }
        boolean dense = beforeEnd != SOME && beforeFailure != SOME;
        List<List<Item>> others = new ArrayList<>();
        Set<String> failing = new HashSet<>();
        for (List<Item> strand : strands) {
            List<Item> out = new ArrayList<>();
            for (Item item : strand) {
                Step step = function.apply(item);
                out.addAll(step.items());
                if (step.failure() != null) {
                    failing.add(step.failure());
                    if (dense) {
                        break;
                    }
                }
            }
            others.add(out);
        }
        Flow mapped = with(others);
        if (failing.isEmpty()) {
            return mapped;
        }
        if (isSingle() && beforeEnd != SOME && beforeEnd != PREFIX && beforeFailure != SOME && beforeFailure != PREFIX) {
            return mapped.withAmounts(NONE, ALL, failing);
        }
        return mapped.withAmounts(
                beforeEnd == ALL ? NONE : beforeEnd,
                isDense() ? beforeEnd.or(beforeFailure).atMost(PREFIX) : SOME,
                union(failures, failing));
    }

    /** Truncates this single-strand flow to its first {@code end} items. Returns the flow unchanged if {@code end} is negative. */
    Flow cut(int end) {
        return end < 0
                ? this
                : with(List.of(items().subList(0, end)))
                        .withAmounts(
                                beforeEnd == PREFIX ? PREFIX : ALL,
                                mayStopAnywhere() ? PREFIX : NONE,
                                mayStopAnywhere() ? failures : Set.of());
    }

    // Comparison with a run

    /**
     * Compares this flow with a run that delivered {@code got} and then completed or threw. Returns a description of the mismatch, if any.
     */
    Optional<String> findMismatch(List<Integer> got, @Nullable String thrown, boolean stopped) {
        if (!known) {
            return Optional.empty();
        }
        Amount amount = thrown == null ? beforeEnd : beforeFailure;
        if (stopped) {
            amount = beforeEnd.or(beforeFailure).atMost(isDense() ? PREFIX : SOME);
        } else if (thrown == null && beforeEnd == NONE) {
            return Optional.of("the run must fail with one of " + failures + ", and did not");
        } else if (thrown != null && !failures.contains(thrown)) {
            return Optional.of("the run fails with " + thrown + " instead of one of " + failures);
        } else if (thrown == null && got.size() < minimum) {
            return Optional.of("the run delivers " + got + ", fewer than " + minimum + " elements");
        }
        List<Integer> expected =
                items().stream().filter(item -> !item.isFailed()).map(Item::value).toList();
        return isPossible(got, expected, amount)
                ? Optional.empty()
                : Optional.of("the run delivers " + got + " instead of " + amount + " of " + strands
                        + (thrown == null ? "" : " before " + thrown));
    }

    private boolean isPossible(List<Integer> got, List<Integer> expected, Amount amount) {
        if (isSingle()) {
            return switch (amount) {
                case ALL -> got.equals(expected);
                case PREFIX, NONE -> got.size() <= expected.size() && got.equals(expected.subList(0, got.size()));
                case SOME -> isSubsequence(got, expected);
            };
        }
        List<Integer> rest = new ArrayList<>(expected);
        boolean among = got.stream().allMatch(rest::remove);
        return among
                && (amount != ALL
                        || (rest.isEmpty()
                                && strands.stream()
                                        .allMatch(strand -> isSubsequence(strand.stream().map(Item::value).toList(), got))));
    }

    /** Whether {@code some} is a subsequence of {@code all}. */
    private static boolean isSubsequence(List<Integer> some, List<Integer> all) {
        int at = 0;
        for (Integer one : all) {
            at += at < some.size() && some.get(at).equals(one) ? 1 : 0;
        }
        return at == some.size();
    }
}
