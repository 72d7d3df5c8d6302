package dev.braid.verification.chaos;

import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Runs a history on a {@link TestCluster} in virtual time. The seed also determines the thread schedule, so failures are reproducible. */
final class VirtualTestbed extends Testbed {

    private static final long SLOW_BYTES_PER_SECOND = 300_000;

    /** One in this many histories runs on a cluster without a secret. In those histories, messages are not wrapped for authentication. */
    private static final int OPEN_CLUSTER = 4;

    private final boolean hasSecret;
    private final TestCluster cluster;
    private final Map<String, VirtualMachine> machines = new TreeMap<>(); // only the machines that are running
    private final List<VirtualMachine> all = new ArrayList<>();

    private VirtualTestbed(long seed) {
        hasSecret = seed % OPEN_CLUSTER != 0;
        cluster = hasSecret ? TestCluster.ofSecret(Node.SECRET) : TestCluster.of();
    }

    static Report run(History history) throws InterruptedException {
        return VirtualTime.withSeed(history.seed()).call(() -> {
            var testbed = new VirtualTestbed(history.seed());
            Report report = testbed.play(history);
            testbed.close();
            return report;
        });
    }

    /** A simulated machine. Once it dies, it records nothing and stays paused until the testbed is closed. */
    private final class VirtualMachine extends Machine {

        private final PausableHost host = new PausableHost();
        private final List<TestCluster> engines = new ArrayList<>();
        private final List<TestCluster> outsiders = new ArrayList<>();
        private final List<Thread> threads = new ArrayList<>();
        private final Map<String, Link> links = new HashMap<>();
        private boolean isDead;
        private long heapFullUntil = host.nanoTime();

        VirtualMachine(String node, int start) {
            super(node, start);
        }

        void start(TaskRunnable<RuntimeException> work) {
            Thread thread = host.threads("node").newThread(() -> {
                try {
                    work.run();
                } catch (InterruptedException e) {
                    // Expected when the testbed shuts down.
                }
            });
            threads.add(thread);
            thread.start();
        }

        @Override
        void record(Entry entry) {
            if (!isDead) {
                VirtualTestbed.this.record(entry);
            }
        }

        @Override
        String memberName() {
            return getName();
        }

        @Override
        void crash() {
            if (!isDead && Node.MEMBERS.contains(getName())) {
                cluster.kill(getName());
            }
            die();
        }

        void die() {
            record(Entry.Type.DOWN, "", "");
            isDead = true;
            host.pause();
            machines.remove(getName(), this);
        }

        @Override
        Serializable hugeResult() {
            return new HugeResult();
        }

        @Override
        void allocate() {
            if (host.nanoTime() - heapFullUntil < 0) {
                throw new OutOfMemoryError("Java heap space");
            }
        }
    }

    private static final class HugeResult implements Serializable {

        private static final long serialVersionUID = 1;

        private void writeObject(ObjectOutputStream out) {
            throw new OutOfMemoryError("Java heap space");
        }
    }

    private enum Link {
        GOOD,
        SLOW,
        CUT
    }

    @Override
    void start(String node, int start) {
        var machine = new VirtualMachine(node, start);
        machine.host.run(() -> {
            IntStream.range(0, Node.callersOf(node)).forEach(_ -> machine.engines.add(cluster.newCaller()));
            if (Node.MEMBERS.contains(node)) {
                ClassLoader own = Thread.currentThread().getContextClassLoader();
                Thread.currentThread().setContextClassLoader(machine);
                cluster.start(node, Node.profileOf(node));
                Thread.currentThread().setContextClassLoader(own);
            } else {
                machine.outsiders.add(cluster.newCaller(hasSecret && node.equals(Node.WITHOUT_SECRET) ? null : Node.WRONG_SECRET));
            }
        });
        machines.put(node, machine);
        all.add(machine);
        // Record the membership only once. A simulated member leaves the cluster view only while down or unreachable, and the checker
        // already knows about those intervals.
        machine.record(Entry.Type.VIEW, "", String.join(" ", Node.MEMBERS));
    }

    @Override
    void play(String node, long seed, long until, long poisonAt) {
        VirtualMachine machine = Objects.requireNonNull(machines.get(node));
        machine.start(() -> new Node(machine, machine.engines, machine.outsiders).play(seed, until, poisonAt));
    }

    @Override
    void inject(Fault fault) {
        VirtualMachine machine = machines.get(fault.node());
        if (machine == null) {
            return;
        }
        long until = machine.host.nanoTime() + (fault.until() - fault.from()) * 1_000_000;
        switch (fault.kind()) {
            case KILL -> machine.crash();
            case RESTART -> machine.start(() -> {
                cluster.drain(fault.node(), Duration.ofMillis(fault.until() - fault.from()).dividedBy(2));
                machine.die();
            });
            case PAUSE -> machine.host.pause();
            case FULL_HEAP -> machine.heapFullUntil = until;
            case FULL_DISK -> machine.fillDisk(until);
            default -> {}
        }
    }

    @Override
    void resume(String node) {
        if (machines.containsKey(node)) {
            machines.get(node).host.resume();
        }
    }

    @Override
    void setNetwork(Set<Fault.Route> broken, Set<String> slow) {
        machines.forEach((node, machine) -> {
            for (String member : Node.MEMBERS) {
                boolean isCut = broken.contains(new Fault.Route(node, member)) || broken.contains(new Fault.Route(member, node));
                boolean isSlow = !member.equals(node) && (slow.contains(node) || slow.contains(member));
                Link wanted = isCut ? Link.CUT : isSlow ? Link.SLOW : Link.GOOD;
                if (wanted != machine.links.getOrDefault(member, Link.GOOD) && (wanted == Link.GOOD || machines.containsKey(member))) {
                    machine.links.put(member, wanted);
                    machine.engines.forEach(engine -> set(engine, member, wanted));
                    machine.outsiders.forEach(engine -> set(engine, member, wanted));
                }
            }
        });
    }

    private static void set(TestCluster engine, String member, Link link) {
        switch (link) {
            case GOOD -> engine.resume(member);
            case SLOW -> engine.slow(member, SLOW_BYTES_PER_SECOND);
            case CUT -> engine.cut(member);
        }
    }

    @Override
    Duration slack() {
        return Duration.ofSeconds(1);
    }

    /** Stops all machines, so that {@link VirtualTime} can check that no threads or timers have leaked. */
    private void close() throws InterruptedException {
        List.copyOf(machines.values()).forEach(VirtualMachine::crash);
        for (VirtualMachine machine : all) {
            machine.threads.forEach(Thread::interrupt);
            machine.host.resume();
        }
        Context.sleep(Duration.ofMinutes(1));
    }
}
