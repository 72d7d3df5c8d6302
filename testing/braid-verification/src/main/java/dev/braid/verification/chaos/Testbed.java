package dev.braid.verification.chaos;

import dev.braid.Context;
import dev.braid.internal.host.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays histories on five nodes, one after the other, and starts each node again that has died. */
abstract class Testbed {

    private static final Duration STEP = Duration.ofMillis(100);

    /** How long after a history the calls may take to end, and the members to find each other. */
    private static final Duration MAX_SETTLING = Duration.ofMinutes(3);

    /** How long after that the tasks of lost callers may take to end. */
    private static final Duration MAX_LEASE = Duration.ofSeconds(15);

    /** For how many histories callers may rest a member that had a full disk. They need several probes to notice its recovery. */
    private static final int MAX_REST_HISTORIES = 4;

    /**
     * What a history has brought.
     *
     * @param findings the broken promises
     */
    record Report(History history, List<Entry> journal, List<String> findings) {

        long count(Entry.Type type) {
            return journal.stream().filter(entry -> entry.type() == type).count();
        }
    }

    // Both guarded by this.
    private final List<Entry> journal = new ArrayList<>();
    private final Map<String, Entry.Type> states = new HashMap<>(); // UP, SETTLED or DOWN

    private final Map<String, Integer> starts = new HashMap<>();
    private final List<History> played = new ArrayList<>();

    /** Starts a node. Its end is recorded as {@link Entry.Type#DOWN}. */
    abstract void start(String node, int start) throws InterruptedException;

    /** Has a node call {@link Node#play}. Does not block. */
    abstract void play(String node, long seed, long until, long poisonAt);

    /** Begins a fault of a node that is up, other than of the network. Does not block for long. */
    abstract void inject(Fault fault) throws InterruptedException;

    /** Ends a pause. */
    abstract void resume(String node) throws InterruptedException;

    abstract void setNetwork(Set<Fault.Route> broken, Set<String> slow) throws InterruptedException;

    /** Returns by how much a busy machine may be late. */
    abstract Duration slack();

    final synchronized void record(Entry entry) {
        journal.add(entry);
        if (Set.of(Entry.Type.UP, Entry.Type.SETTLED, Entry.Type.DOWN).contains(entry.type())) {
            states.put(entry.node(), entry.type());
        }
    }

    private synchronized Entry.Type state(String node) {
        return states.getOrDefault(node, Entry.Type.DOWN);
    }

    /** Plays a history, after the nodes have settled. */
    final Report play(History history) throws InterruptedException {
        played.add(history);
        if (!settle(history.seed())) {
            return report(history, now(), List.of("the nodes have not started"));
        }
        long start = now();
        long until = start + History.MILLIS * 1_000_000;
        synchronized (this) {
            journal.clear();
        }
        for (String node : Node.ALL) {
            record(Entry.now(Entry.Type.UP, node, "", ""));
            long poisonAt = history.faults().stream()
                    .filter(fault -> fault.kind() == Fault.Kind.POISON && fault.node().equals(node))
                    .mapToLong(fault -> start + fault.from() * 1_000_000)
                    .findAny()
                    .orElse(until);
            play(node, history.seed(), until, poisonAt);
        }
        strike(history, start, until);
        List<String> unsettled = settle(history.seed()) ? List.of() : List.of("P4: these nodes have a call that hangs, or miss a member: "
                + Node.ALL.stream().filter(node -> state(node) != Entry.Type.SETTLED).toList());
        for (long end = now() + MAX_LEASE.toNanos(); hasRunningTask() && now() - end < 0; ) {
            Context.sleep(STEP);
        }
        return report(history, start, unsettled);
    }

    private void strike(History history, long start, long until) throws InterruptedException {
        List<Fault> coming = new ArrayList<>(history.faults());
        List<Fault> active = new ArrayList<>();
        while (now() - until < 0 || !active.isEmpty()) {
            long millis = (now() - start) / 1_000_000;
            for (Fault over : active.stream().filter(fault -> fault.until() <= millis).toList()) {
                active.remove(over);
                if (over.kind() == Fault.Kind.PAUSE) {
                    resume(over.node());
                }
            }
            Set<String> keptDown = nodesWith(Fault.Kind.KILL, active);
            revive(Node.ALL.stream().filter(node -> !keptDown.contains(node)).toList(), history.seed(), until);
            while (!coming.isEmpty() && coming.getFirst().from() <= millis) {
                active.add(coming.removeFirst());
                inject(active.getLast());
            }
            Set<Fault.Route> broken = active.stream().flatMap(fault -> fault.brokenRoutes().stream()).collect(Collectors.toSet());
            setNetwork(broken, nodesWith(Fault.Kind.SLOW_LINK, active));
            Context.sleep(STEP);
        }
    }

    private static Set<String> nodesWith(Fault.Kind kind, List<Fault> faults) {
        return faults.stream().filter(fault -> fault.kind() == kind).map(Fault::node).collect(Collectors.toSet());
    }

    private void revive(List<String> nodes, long seed, long until) throws InterruptedException {
        for (String node : nodes) {
            if (state(node) == Entry.Type.DOWN) {
                int start = starts.merge(node, 1, Integer::sum);
                record(Entry.now(Entry.Type.UP, node, "", ""));
                start(node, start);
                play(node, seed + start, until, until);
            }
        }
    }

    private boolean settle(long seed) throws InterruptedException {
        for (long end = now() + MAX_SETTLING.toNanos(); now() - end < 0; Context.sleep(STEP)) {
            revive(Node.ALL, seed, now());
            if (Node.ALL.stream().allMatch(node -> state(node) == Entry.Type.SETTLED)) {
                return true;
            }
        }
        return false;
    }

    private synchronized boolean hasRunningTask() {
        return Checker.hasRunningTask(journal);
    }

    private synchronized Report report(History history, long start, List<String> others) {
        List<Entry> entries = List.copyOf(journal);
        List<Fault> recent = played.reversed().stream().limit(MAX_REST_HISTORIES).flatMap(earlier -> earlier.faults().stream()).toList();
        var checker = new Checker(history, start, entries, slack(), nodesWith(Fault.Kind.FULL_DISK, recent));
        return new Report(history, entries, Stream.concat(others.stream(), checker.check().stream()).toList());
    }

    private static long now() {
        return Host.ofCaller().nanoTime();
    }
}
