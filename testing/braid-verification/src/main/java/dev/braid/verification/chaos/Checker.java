package dev.braid.verification.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the journal of one history against the guarantees P1 to P9, as they apply to clusters. Also checks resources, shared
 * limits and tags. A task may restart or outlive its call, and a call may fail, only if a fault explains that behavior. A slow link does
 * not count as an explanation. After each history, every caller must reach every member again. In addition:
 *
 * <ul>
 * <li>No task starts for a caller without the right secret, and no other caller is rejected.
 * <li>A caller without the right secret gets an error that mentions the secret, unless the caller cannot reach any member.
 * <li>A task's exception identifies the member on which the task failed.
 * <li>Tasks start no faster than their rate limit allows, reruns and retries included, unless a fault has delayed the tasks in transit.
 * <li>A retry avoids the members where its task has failed, unless the task is hedged or the other members are unreachable, slow or
 *     recently broken. If the other members may be busy, a task with attempts to spare may be retried anywhere.
 * <li>A task with affinity stays on its key's owner even after failing there, unless another fault is in effect.
 * </ul>
 *
 * <p>With real processes, the last two rules also tolerate one stall of up to five seconds per history.
 */
final class Checker {

    private static final long SECOND = 1_000_000_000;
    private static final long LEASE = 10 * SECOND;
    private static final long REACH = 12 * SECOND;

    /** Callers avoid a member that has been silent for this long. */
    private static final long SILENCE = SECOND;

    /** A task that ignores cancellation is interrupted again after this time. */
    private static final long CLEAN_UP = 5 * SECOND;

    /**
     * The journal entries that start and end a call or one execution of a task. If the node died first, {@code end} is the node's
     * {@code DOWN} entry. If the span never finished, {@code end} is null.
     */
    private record Span(Entry start, @Nullable Entry end) {

        String node() {
            return start.node();
        }

        String word(int number) {
            return start.words().get(number);
        }

        long from() {
            return start.time();
        }

        long until() {
            return end == null ? Long.MAX_VALUE / 4 + start.time() : end.time();
        }
    }

    private final long start;
    private final long slack;
    private final FaultTimeline troubles;
    private final Set<String> mayBeRested;
    private final List<Entry> deaths;
    private final List<Entry> exceptions;
    private final List<Span> calls;
    private final List<Span> runs;
    private final Map<Span, String> misplaced = new LinkedHashMap<>();
    private final List<String> findings = new ArrayList<>();

    /**
     * Creates a checker.
     *
     * @param slack the scheduling delay to tolerate on a busy machine
     * @param mayBeRested the members that callers may be avoiding because their disks were full in this or a recent history
     */
    Checker(History history, long start, List<Entry> journal, Duration slack, Set<String> mayBeRested) {
        this.mayBeRested = mayBeRested;
        this.start = start;
        this.slack = slack.toNanos();
        this.troubles = new FaultTimeline(history, start, journal);
        this.deaths = journal.stream().filter(entry -> entry.type() == Entry.Type.DOWN).toList();
        this.exceptions = journal.stream().filter(entry -> entry.type() == Entry.Type.CAUGHT).toList();
        this.calls = spans(journal, Entry.Type.CALL);
        this.runs = spans(journal, Entry.Type.BEGUN);
    }

    private static List<Span> spans(List<Entry> journal, Entry.Type beginning) {
        List<Span> spans = new ArrayList<>();
        Map<String, Entry> open = new LinkedHashMap<>();
        for (Entry entry : journal) {
            if (entry.type() == beginning) {
                open.put(entry.subject(), entry);
            } else if (entry.type() == Entry.Type.DOWN) {
                open.values().removeIf(begun -> begun.node().equals(entry.node()) && spans.add(new Span(begun, entry)));
            } else if (open.containsKey(entry.subject())) {
                spans.add(new Span(open.remove(entry.subject()), entry));
            }
        }
        open.values().forEach(begun -> spans.add(new Span(begun, null)));
        spans.sort(Comparator.comparingLong(Span::from)); // the entries of different processes may arrive out of order
        return spans;
    }

    static boolean hasRunningTask(List<Entry> journal) {
        return spans(journal, Entry.Type.BEGUN).stream().anyMatch(run -> run.end == null);
    }

    /** Returns a description of each guarantee violation. */
    List<String> check() {
        // A node whose heap is full may fail to record that a task has finished.
        List<Span> recorded = runs.stream().filter(run -> (run.end != null && !hasDied(run)) || !hadFullHeap(run)).toList();
        Map<String, List<Span>> runsByCall = recorded.stream().collect(Collectors.groupingBy(run -> run.word(0)));
        Map<PlannedCall.Kind, List<Span>> runsByKind = new EnumMap<>(PlannedCall.Kind.class);
        for (Span call : calls) {
            List<Span> own = runsByCall.getOrDefault(call.start.subject(), List.of());
            checkEnd(call, own);
            checkOutsider(call);
            own.forEach(run -> checkJoin(call, run));
            checkRepetitions(call, own);
            checkRetries(call, own);
            checkLimits(call, own);
            checkRate(call, own);
            runsByKind.computeIfAbsent(kind(call), _ -> new ArrayList<>()).addAll(own);
        }
        checkAffinity(runsByKind.getOrDefault(PlannedCall.Kind.AFFINITY, List.of()));
        reportMisplaced();
        exceptions.forEach(this::checkMemberIsNamed);
        List<Span> withResource = runsByKind.getOrDefault(PlannedCall.Kind.RESOURCE, List.of());
        for (String member : Node.MEMBERS) {
            startedOverLimit(Node.RESOURCE_TOTAL, at(member, withResource))
                    .forEach(run -> report(run, "holds more of the resource than its member has"));
        }
        startedOverLimit(PlannedCall.SHARED_LIMIT, runsByKind.getOrDefault(PlannedCall.Kind.SHARED_LIMIT, List.of())).stream()
                .filter(run -> troubles.isCalm(run.from(), run.from()))
                .forEach(run -> report(run, "has begun beyond the shared limit"));
        deaths.stream()
                .filter(death -> !troubles.explainsDeath(death.node(), death.time()))
                .forEach(death -> findings.add(death.node() + " has died at " + seconds(death.time() - start) + " without a reason"));
        return findings;
    }

    private static PlannedCall.Kind kind(Span call) {
        return PlannedCall.Kind.valueOf(call.word(0));
    }

    private static List<String> members(Span call) {
        return call.start.words().subList(3, call.start.words().size());
    }

    private boolean hadFullHeap(Span span) {
        return troubles.hasFullHeap(span.node(), span.from(), span.until());
    }

    /** Returns whether the caller stayed alive and could reach every member throughout the call. */
    private boolean isUndisturbed(Span call) {
        return Node.MEMBERS.stream().noneMatch(member -> troubles.mayHaveLostContact(call.node(), member, call.from(), call.until()))
                && !hasDied(call);
    }

    private static boolean hasDied(Span span) {
        return span.end != null && span.end.type() == Entry.Type.DOWN;
    }

    /** P4, P9: checks that the call finishes on time, loses no results, and fails only if a fault explains the failure. */
    private void checkEnd(Span call, List<Span> own) {
        Entry end = call.end;
        if (hadFullHeap(call)) {
            // With a full heap, the caller can throw anywhere. A hung call is still detected, because its node never records SETTLED.
            return;
        }
        if (end == null) {
            report(call, "P4: has not ended");
        } else if (end.type() == Entry.Type.WRONG) {
            report(call, end.text());
        } else if (end.type() == Entry.Type.REJECTED && kind(call) != PlannedCall.Kind.OUTSIDER) {
            report(call, "was rejected although it has the secret: " + end.text());
        } else if (end.type() == Entry.Type.RETURNED && kind(call) == PlannedCall.Kind.OUTSIDER) {
            report(call, "has succeeded without the secret");
        } else if (end.type() == Entry.Type.FAILED && !isExcused(call, own, end.text())) {
            report(call, "has failed without a reason: " + end.text());
        } else if (kind(call) == PlannedCall.Kind.DEADLINE && end.type() == Entry.Type.RETURNED) {
            long late = call.until() - call.from() - Long.parseLong(call.word(2)) * 1_000_000;
            long allowed = CLEAN_UP + slack + troubles.totalPauseNanos(call.node())
                    + (troubles.isCalm(call.from(), call.until()) ? 0 : 2 * REACH);
            if (late < 0 || late > allowed) {
                report(call, "P9: has ended " + seconds(late) + " after its deadline");
            }
        }
    }

    private boolean isExcused(Span call, List<Span> own, String failure) {
        if (failure.contains(Job.DiskFullException.class.getSimpleName())) {
            return own.stream().anyMatch(Checker::hitFullDisk); // checkRetries verifies that no retry was wasted
        }
        if (failure.contains("OutOfMemoryError") || failure.contains("in a heap of")) {
            return Node.MEMBERS.stream().anyMatch(member -> troubles.hasFullHeap(member, call.from(), call.until()));
        }
        if (failure.contains("was abandoned")) {
            return members(call).stream().anyMatch(member -> troubles.mayConsiderLost(call.node(), member, call.from(), call.until()));
        }
        return members(call).stream().allMatch(member -> troubles.mayConsiderLost(call.node(), member, call.from(), call.until()));
    }

    private static boolean hitFullDisk(Span run) {
        return run.end != null && run.end.type() == Entry.Type.DISK_FULL;
    }

    /** Checks that no task ran for a caller that lacks the secret. No fault excuses this violation. */
    private void checkOutsider(Span call) {
        if (kind(call) == PlannedCall.Kind.OUTSIDER) {
            runs.stream()
                    .filter(run -> run.word(0).equals(call.start.subject()))
                    .forEach(run -> report(run, "has started without the secret"));
        }
    }

    /**
     * P1, P3, P5: checks that the task did not outlive its call. If the caller lost contact with the member, the task may run until the
     * caller's lease expires.
     */
    private void checkJoin(Span call, Span run) {
        long late = run.until() - call.until();
        boolean hadContact = !hasDied(call) && !hasDied(run)
                && !troubles.mayHaveLostContact(call.node(), run.node(), call.from(), call.until());
        if (call.end != null && late > (hadContact ? 0 : LEASE + CLEAN_UP + slack + troubles.totalPauseNanos(run.node()))) {
            report(run, (run.from() > call.until() ? "P3: has begun after its call, and " : "P1: ")
                    + (run.end == null ? "has not ended" : "has ended " + seconds(late) + " after its call"));
        }
        if (!members(call).contains(run.node()) && kind(call) == PlannedCall.Kind.TAGGED) {
            report(run, "has run at a member without its tag");
        }
    }

    /**
     * Checks that a task is rerun only after a fault, and that each rerun has a new attempt number. Attempt numbers restart at 1 with each
     * retry.
     */
    private void checkRepetitions(Span call, List<Span> own) {
        if (kind(call) == PlannedCall.Kind.HEDGED) {
            return;
        }
        boolean mayRepeat = kind(call) == PlannedCall.Kind.VERSIONS || !isUndisturbed(call);
        Map<String, Integer> starts = new HashMap<>();
        for (Span run : own) {
            if (starts.merge(run.word(1) + " " + run.word(2), 1, Integer::sum) > 1 + diskFailures(run, own).size()) {
                report(run, "has begun twice as the same attempt");
            } else if (!mayRepeat && !run.word(2).equals("1")) {
                report(run, "has begun again without a fault");
            }
        }
    }

    /** Returns the members on which earlier executions of the same task failed because of a full disk, with one element per failure. */
    private static List<String> diskFailures(Span run, List<Span> own) {
        return own.stream()
                .takeWhile(other -> !other.equals(run))
                .filter(other -> hitFullDisk(other) && other.word(1).equals(run.word(1)))
                .map(Span::node)
                .toList();
    }

    /**
     * Checks that retries avoid the members on which the task has already failed, unless the caller can reach no other healthy, suitable
     * member.
     */
    private void checkRetries(Span call, List<Span> own) {
        if (kind(call) == PlannedCall.Kind.AFFINITY || kind(call) == PlannedCall.Kind.HEDGED) {
            return;
        }
        Predicate<String> isReached = member -> !troubles.mayHaveLostContact(call.node(), member, call.from(), call.until());
        for (Span run : own) {
            List<String> failedAt = diskFailures(run, own);
            long untried = members(call).stream().filter(member -> !failedAt.contains(member)).count();
            boolean mayReturn = PlannedCall.RETRIES - failedAt.size() >= untried && mayFindBusyMembers(call, own);
            if (failedAt.contains(run.node()) && isReached.test(run.node()) && !mayReturn) {
                members(call).stream()
                        .filter(member -> !failedAt.contains(member) && isReached.test(member) && !mayBeRested.contains(member))
                        .filter(member -> !troubles.hasSlowLink(call.node(), run.from()) && !troubles.hasSlowLink(member, run.from()))
                        .findFirst()
                        .ifPresent(member -> misplaced.put(run, "was retried where it had failed, although " + member + " was suitable"));
            }
        }
    }

    private static boolean mayFindBusyMembers(Span call, List<Span> own) {
        return kind(call) == PlannedCall.Kind.RESOURCE || own.stream().map(run -> run.word(1)).distinct().count() > Node.SLOTS;
    }

    /**
     * Checks that retries and later tasks stay on the member that owns their key, even if that member's disk is full. This rule applies
     * only while the cluster is stable.
     */
    private void checkAffinity(List<Span> keyed) {
        Map<String, Span> latestByKey = new HashMap<>();
        for (Span run : keyed) {
            Span previous = latestByKey.put(run.word(1), run);
            if (previous != null
                    && hitFullDisk(previous)
                    && !previous.node().equals(run.node())
                    && previous.from() - start >= 2 * slack // Hazelcast may still be migrating partitions after the previous history
                    && Node.ALL.stream().noneMatch(node -> troubles.hasSlowLink(node, run.from()))
                    && troubles.isCalm(previous.from(), run.from())) {
                misplaced.put(run, "has left " + previous.node() + ", the owner of its key");
            }
        }
    }

    /**
     * Reports tasks that ran on the wrong member, unless a single stall could explain every misplaced task. On a busy machine, even a
     * healthy member may briefly stop responding.
     */
    private void reportMisplaced() {
        LongSummaryStatistics times = misplaced.keySet().stream().mapToLong(Span::from).summaryStatistics();
        if (times.getMax() - times.getMin() >= slack - SILENCE) {
            misplaced.forEach(this::report);
        }
    }

    private void checkMemberIsNamed(Entry caught) {
        List<String> words = caught.words();
        if (Collections.indexOfSubList(words, List.of("at", words.get(1))) < 0) {
            findings.add("a failure at " + seconds(caught.time() - start) + " does not name its member: " + caught.text());
        }
    }

    /** P8: checks that a call unaffected by faults exceeded neither its concurrency limit nor any member's slots. */
    private void checkLimits(Span call, List<Span> own) {
        if (isUndisturbed(call)) {
            startedOverLimit(Integer.parseInt(call.word(1)), own).forEach(run -> report(run, "P8: has begun beyond the limit"));
            Node.MEMBERS.forEach(member -> startedOverLimit(Node.SLOTS, at(member, own))
                    .forEach(run -> report(run, "P8: has begun beyond the slots")));
        }
    }

    /**
     * Checks that tasks started no faster than the rate limit allows. With real processes, the allowance is doubled, because a busy machine
     * can delay a task's start by a second without the caller noticing.
     */
    private void checkRate(Span call, List<Span> own) {
        if (kind(call) != PlannedCall.Kind.RATED) {
            return;
        }
        int allowed = PlannedCall.STARTS_PER_SECOND * (slack > SILENCE ? 2 : 1) + 1;
        List<Span> prompt = own.stream().filter(run -> !troubles.delays(call.node(), run.node(), run.from())).toList();
        for (int i = allowed; i < prompt.size(); i++) {
            if (prompt.get(i).from() - prompt.get(i - allowed).from() < SECOND) {
                report(prompt.get(i), "has exceeded the rate limit");
            }
        }
    }

    private static List<Span> at(String member, List<Span> runs) {
        return runs.stream().filter(run -> run.node().equals(member)).toList();
    }

    /** Returns the task executions that started while at least {@code limit} others were running. */
    private static List<Span> startedOverLimit(int limit, List<Span> runs) {
        List<Span> beyond = new ArrayList<>();
        var ends = new PriorityQueue<Long>();
        for (Span run : runs.stream().sorted(Comparator.comparingLong(Span::from).thenComparingLong(Span::until)).toList()) {
            ends.removeIf(end -> end <= run.from());
            if (ends.size() >= limit) {
                beyond.add(run);
            }
            ends.add(run.until());
        }
        return beyond;
    }

    private void report(Span span, String problem) {
        String subject = span.start.type() == Entry.Type.CALL
                ? "the call " + span.start.subject() + " (" + span.word(0) + ")"
                : "the task " + span.word(0) + "/" + span.word(1) + " (attempt " + span.word(2) + ")";
        findings.add(subject + " at " + span.node() + ", from " + seconds(span.from() - start)
                + (span.end == null ? "" : " to " + seconds(span.until() - start)) + ": " + problem);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }
}
