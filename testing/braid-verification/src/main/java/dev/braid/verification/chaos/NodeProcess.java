package dev.braid.verification.chaos;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.config.Config;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.OutOfMemoryHandler;
import com.sun.management.HotSpotDiagnosticMXBean;
import dev.braid.EngineException;
import dev.braid.TaskRunnable;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node that runs a Hazelcast member or client in its own JVM. It reads commands from standard input and writes journal entries to
 * standard output.
 */
final class NodeProcess extends Machine {

    static final int HEAP_MEGABYTES = 256;

    private static final String CLUSTER = HazelcastEngine.clusterName(Node.SECRET);
    private static final int PORT = 5701;
    private static final Duration DRAIN = Duration.ofSeconds(2);

    private final FileOutputStream journal = new FileOutputStream(FileDescriptor.out);
    private final Runtime runtime = Runtime.getRuntime();
    private final List<byte[]> ballast = new ArrayList<>();

    private NodeProcess(String node, int start) {
        super(node, start);
    }

    /**
     * Runs a node until standard input is closed. The arguments are the node's name and the number of times that the node has been started.
     */
    static void main(String[] arguments) throws IOException {
        var process = new NodeProcess(arguments[0], Integer.parseInt(arguments[1]));
        try {
            process.serve();
        } catch (RuntimeException | Error e) {
            Logger.getGlobal().log(Level.SEVERE, "the node ends", e);
        } finally {
            process.crash();
        }
    }

    private void serve() throws IOException {
        Logger.getGlobal().info("start of " + newName() + " at " + System.nanoTime());
        crashWhenHazelcastLacksMemory();
        HazelcastInstance hazelcast = Node.MEMBERS.contains(getName()) ? startMember() : connect();
        start(() -> watch(hazelcast));
        List<HazelcastEngine> engines =
                IntStream.range(0, Node.callersOf(getName())).mapToObj(_ -> HazelcastEngine.of(hazelcast, Node.SECRET)).toList();
        var node = new Node(this, engines, Node.CLIENTS.contains(getName()) ? List.of(outsider(hazelcast)) : List.of());
        var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = orders.readLine()) != null; ) {
            String[] order = line.split(" ", 2);
            switch (order[0]) {
                case "play" -> {
                    long[] numbers = Stream.of(order[1].split(" ", -1)).mapToLong(Long::parseLong).toArray();
                    start(() -> node.play(numbers[0], numbers[1], numbers[2]));
                }
                case "fill-heap" -> fillHeap(Long.parseLong(order[1]));
                case "fill-disk" -> fillDisk(Long.parseLong(order[1]));
                default -> ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                        .dumpThreads(order[1], HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            }
        }
    }

    /**
     * Returns an engine that lacks the correct secret. The engine shares an already connected client, so any rejection comes from Braid's
     * authentication and not from a wrong cluster name.
     */
    private HazelcastEngine outsider(HazelcastInstance client) {
        return getName().equals(Node.WITHOUT_SECRET) ? HazelcastEngine.of(client) : HazelcastEngine.of(client, Node.WRONG_SECRET);
    }

    /** Runs {@code work} on a new thread. If the work fails, the process exits and the testbed restarts the node. */
    private void start(TaskRunnable<RuntimeException> work) {
        Thread.ofPlatform().start(() -> {
            try {
                work.run();
            } catch (InterruptedException | RuntimeException | Error e) {
                try {
                    Logger.getGlobal().log(Level.SEVERE, "the node ends", e);
                } finally {
                    crash();
                }
            }
        });
    }

    /**
     * Halts the JVM when Hazelcast runs out of memory, because the error may have killed one of Hazelcast's threads. This is the
     * recommended practice, which {@code braid member} also follows.
     */
    private void crashWhenHazelcastLacksMemory() {
        var handler = new OutOfMemoryHandler() {
            @Override
            public void onOutOfMemory(OutOfMemoryError error, HazelcastInstance[] instances) {
                crash();
            }
        };
        Hazelcast.setOutOfMemoryHandler(handler);
        HazelcastClient.setOutOfMemoryHandler(handler);
    }

    /** Starts a Hazelcast member with the same heartbeat and merge timings as {@code braid member}. */
    private HazelcastInstance startMember() {
        var config = new Config().setClassLoader(this).setClusterName(CLUSTER);
        MemberConfigs.requireSecret(config, Node.SECRET);
        MemberConfigs.setProfile(config, Node.profileOf(getName()));
        NetworkConfig network = config.getNetworkConfig().setPort(PORT).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface(Network.addressOf(getName()));
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getAutoDetectionConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(addresses());
        config.getMetricsConfig().setEnabled(false);
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "20");
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "15");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "10");
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        HazelcastEngine engine = HazelcastEngine.of(member);
        runtime.addShutdownHook(new Thread(() -> leave(engine)));
        return member;
    }

    private static void leave(HazelcastEngine engine) {
        try {
            engine.drain(DRAIN);
            engine.hazelcast().shutdown();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static List<String> addresses() {
        return Node.MEMBERS.stream().map(member -> Network.addressOf(member) + ":" + PORT).toList();
    }

    /**
     * Connects a client without the secret, because the unauthorized caller's engine would otherwise inherit the secret from the client.
     */
    private static HazelcastInstance connect() {
        while (true) {
            try {
                return HazelcastEngine.connectToCluster(CLUSTER, addresses().toArray(String[]::new)).hazelcast();
            } catch (EngineException e) {
                // The members are still starting or are unreachable, so try again.
            }
        }
    }

    /** Records every change in cluster membership. Like {@code braid member}, exits the process when Hazelcast shuts down. */
    private void watch(HazelcastInstance hazelcast) throws InterruptedException {
        for (String recorded = null; hazelcast.getLifecycleService().isRunning(); Thread.sleep(20)) {
            try {
                String view = hazelcast.getCluster().getMembers().stream()
                        .map(member -> Network.nodeAt(member.getAddress().getHost()))
                        .collect(Collectors.joining(" "));
                if (!view.equals(recorded)) {
                    record(Entry.Type.VIEW, "", view);
                    recorded = view;
                }
            } catch (OutOfMemoryError | HazelcastInstanceNotActiveException e) {
                // Expected during an injected fault.
            }
        }
        crash();
    }

    /** Keeps the heap full until {@link System#nanoTime} reaches {@code until}. */
    private void fillHeap(long until) {
        while (System.nanoTime() - until < 0) {
            try {
                ballast.add(new byte[64 << 10]);
            } catch (OutOfMemoryError full) {
                LockSupport.parkNanos(200_000_000);
            }
        }
        ballast.clear();
    }

    @Override
    void record(Entry entry) {
        byte[] line = (entry.toLine() + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            synchronized (journal) {
                journal.write(line);
            }
        } catch (IOException e) {
            crash(); // the testbed has exited
        }
    }

    @Override
    String memberName() {
        return Network.addressOf(getName()) + ":" + PORT;
    }

    @Override
    void crash() {
        runtime.halt(1);
    }

    /** An object that writes the same megabyte repeatedly when it is serialized, so that its serialized form does not fit in the heap. */
    private static final class HugeResult implements Serializable {

        private static final long serialVersionUID = 1;

        private void writeObject(ObjectOutputStream out) throws IOException {
            byte[] megabyte = new byte[1 << 20];
            for (int i = 0; i < HEAP_MEGABYTES; i++) {
                out.write(megabyte);
            }
        }
    }

    @Override
    Serializable hugeResult() {
        return new HugeResult();
    }
}
