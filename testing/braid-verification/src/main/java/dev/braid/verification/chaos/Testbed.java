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

/** Runs histories one at a time on five nodes, restarting any node that dies. */
abstract class Testbed {

    private static final Duration STEP = Duration.ofMillis(100);

    /** How long to wait after a history for all calls to finish and for the members to reconnect. */
    private static final Duration MAX_SETTLING = Duration.ofMinutes(3);

    /** How long orphaned tasks may keep running after the nodes have settled. A task is orphaned if its caller was lost. */
    private static final Duration MAX_LEASE = Duration.ofSeconds(15);

    /**
     * The number of histories during which callers may keep avoiding a member whose disk was full. Callers need several probes to notice
     * that the member has recovered.
     */
    private static final int MAX_AVOIDANCE_HISTORIES = 4;

    /**
     * The outcome of running a history.
     *
     * @param findings a description of each guarantee violation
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

    /** Starts a node. When the node exits, a {@link Entry.Type#DOWN} entry is recorded. */
    abstract void start(String node, int start) throws InterruptedException;

    /** Tells a node to call {@link Node#play}, without waiting for that call to finish. */
    abstract void play(String node, long seed, long until, long poisonAt);

    /** Injects a fault into a running node and returns promptly. Network faults are applied by {@link #setNetwork} instead. */
    abstract void inject(Fault fault) throws InterruptedException;

    /** Resumes a paused node. */
    abstract void resume(String node) throws InterruptedException;

    abstract void setNetwork(Set<Fault.Route> broken, Set<String> slow) throws InterruptedException;

    /** Returns the scheduling delay to tolerate on a busy machine. */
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

    /** Waits until all nodes are idle and connected, and then runs the history. */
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
        injectFaults(history, start, until);
        List<String> unsettled = settle(history.seed()) ? List.of() : List.of("P4: these nodes have a call that hangs, or miss a member: "
                + Node.ALL.stream().filter(node -> state(node) != Entry.Type.SETTLED).toList());
        for (long end = now() + MAX_LEASE.toNanos(); hasRunningTask() && now() - end < 0; ) {
            Context.sleep(STEP);
        }
        return report(history, start, unsettled);
    }

    private void injectFaults(History history, long start, long until) throws InterruptedException {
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
        List<Fault> recent =
                played.reversed().stream().limit(MAX_AVOIDANCE_HISTORIES).flatMap(earlier -> earlier.faults().stream()).toList();
        var checker = new Checker(history, start, entries, slack(), nodesWith(Fault.Kind.FULL_DISK, recent));
        return new Report(history, entries, Stream.concat(others.stream(), checker.check().stream()).toList());
    }

    private static long now() {
        return Host.ofCaller().nanoTime();
    }
}
