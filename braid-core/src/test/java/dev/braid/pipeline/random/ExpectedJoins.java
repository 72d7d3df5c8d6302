package dev.braid.pipeline.random;

import static dev.braid.pipeline.random.Flow.Amount.ALL;
import static dev.braid.pipeline.random.Flow.Amount.NONE;
import static dev.braid.pipeline.random.Flow.Amount.PREFIX;
import static dev.braid.pipeline.random.Flow.Amount.SOME;

import dev.braid.pipeline.random.Flow.Amount;
import dev.braid.pipeline.random.Flow.Item;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes the flow that results when two flows are joined. */
final class ExpectedJoins {

    private ExpectedJoins() {}

    static Flow join(Graph.JoinKind joinKind, Flow one, Flow other, Fn fn, boolean handled) {
        if (!one.known() || !other.known()) {
            return Flow.UNKNOWN;
        }
        return switch (joinKind) {
            case MERGE -> merge(one, other);
            case CONCAT -> concat(one, other);
            case INTERLEAVE -> interleave(one, other);
            case SORTED -> mergeSorted(one, other);
            case ZIP -> zip(one, other, fn, handled);
        };
    }

    private static Flow merge(Flow one, Flow other) {
        List<List<Item>> strands = new ArrayList<>(one.strands());
        strands.addAll(other.strands());
        Amount beforeEnd = one.beforeEnd() == NONE || other.beforeEnd() == NONE ? NONE
                : one.beforeEnd() == ALL && other.beforeEnd() == ALL ? ALL : SOME;
        return new Flow(strands, beforeEnd, NONE, Set.of(), 0, true)
                .withAmounts(beforeEnd, SOME, Flow.union(one.failures(), other.failures()));
    }

    private static Flow concat(Flow one, Flow other) {
        if (one.beforeEnd() == NONE) {
            return one;
        }
        if (!one.isSingle() || !other.isSingle() || one.beforeEnd() != ALL) {
            return merge(one, other).subset();
        }
        List<Item> all = new ArrayList<>(one.items());
        all.addAll(other.items());
        Amount beforeFailure = one.beforeFailure() == NONE
                ? other.beforeFailure()
                : one.beforeFailure().or(other.beforeFailure()).atMost(PREFIX);
        return Flow.of(all).withAmounts(other.beforeEnd(), beforeFailure, Flow.union(one.failures(), other.failures()));
    }

    /** Returns whether the flow is deterministic, meaning that its last item and its outcome (completion or failure) are both known. */
    private static boolean isDeterministic(Flow flow) {
        return flow.isDense() && !flow.mayStopAnywhere() && (flow.beforeEnd() == NONE || flow.beforeFailure() == NONE);
    }

    private static Flow interleave(Flow one, Flow other) {
        if (!isDeterministic(one) || !isDeterministic(other)) {
            return merge(one, other).subset();
        }
        List<Flow> flows = List.of(one, other);
        List<Integer> left = new ArrayList<>(List.of(0, 1));
        int[] at = new int[2];
        List<Item> all = new ArrayList<>();
        int turn = 0;
        while (!left.isEmpty()) {
            turn = turn < left.size() ? turn : 0;
            int which = left.get(turn);
            Flow flow = flows.get(which);
            if (at[which] < flow.items().size()) {
                all.add(flow.items().get(at[which]++));
                turn++;
            } else if (flow.beforeEnd() == NONE) {
                return Flow.of(all).withAmounts(NONE, ALL, flow.failures());
            } else {
                left.remove(/* index */ turn);
            }
        }
        return Flow.of(all);
    }

    private static Flow mergeSorted(Flow one, Flow other) {
        if (!isDeterministic(one) || !isDeterministic(other)) {
            return merge(one, other).subset();
        }
        List<Flow> flows = List.of(one, other);
        Deque<Integer> unread = new ArrayDeque<>(List.of(0, 1));
        int[] at = new int[2];
        SortedMap<Integer, Item> heads = new TreeMap<>();
        List<Item> all = new ArrayList<>();
        while (!unread.isEmpty() || !heads.isEmpty()) {
            if (unread.isEmpty()) {
                int minHeadIndex =
                        Collections.min(heads.keySet(), Comparator.comparingInt(which -> Objects.requireNonNull(heads.get(which)).value()));
                all.add(Objects.requireNonNull(heads.remove(minHeadIndex)));
                unread.add(minHeadIndex);
                continue;
            }
            int which = unread.element();
            Flow flow = flows.get(which);
            if (at[which] < flow.items().size()) {
                Item next = flow.items().get(at[which]++);
                if (next.isFailed()) {
                    all.add(next);
                    continue;
                }
                heads.put(which, next);
            } else if (flow.beforeEnd() == NONE) {
                return Flow.of(all).withAmounts(NONE, ALL, flow.failures());
            }
            unread.remove();
        }
        return Flow.of(all);
    }

    private static Flow zip(Flow one, Flow other, Fn fn, boolean handled) {
        if (!one.isDense() || !other.isDense()) {
            return Flow.UNKNOWN;
        }
        List<Item> all = new ArrayList<>();
        int pairs = Math.min(one.items().size(), other.items().size());
        Flow ending = one.items().size() <= other.items().size() ? one : other;
        for (int i = 0; i < pairs; i++) {
            Item left = one.items().get(i);
            Item right = other.items().get(i);
            if (left.isFailed() || right.isFailed()) {
                all.add(left.isFailed() ? left.withAttempts(1) : right.withAttempts(1));
            } else if (!fn.fails(left.value())) {
                all.add(new Item(fn.combined(left.value(), right.value())));
            } else if (handled) {
                all.add(Item.failed(fn.tag(left.value())));
            } else {
                ending = Flow.of(List.of()).withAmounts(NONE, ALL, Set.of(fn.tag(left.value())));
                break;
            }
        }
        if (ending == other && other.beforeEnd() != NONE && pairs < one.items().size() && one.items().get(pairs).isFailed()) {
            all.add(one.items().get(pairs).withAttempts(1)); // a failed element must be emitted even though it has no partner
        }
        Set<String> before = Flow.union(
                one.mayStopAnywhere() ? one.failures() : Set.of(),
                other.mayStopAnywhere() ? other.failures() : Set.of());
        boolean cut = one.mayStopAnywhere() || other.mayStopAnywhere();
        boolean mayEnd = one.beforeEnd() == PREFIX || other.beforeEnd() == PREFIX;
        return cut
                ? Flow.of(all)
                        .withAmounts(mayEnd ? PREFIX : ending.beforeEnd(), PREFIX, Flow.union(before, ending.failures()))
                : Flow.of(all).withAmounts(ending.beforeEnd(), ending.beforeFailure(), ending.failures());
    }
}
