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

/** A node in a JVM of its own, with a member or a client of Hazelcast. It reads orders, and writes its entries to standard output. */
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

    /** Runs a node until standard input ends. Its arguments are its name, and how often it has been started. */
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

    /** The outsider shares a connected client, so only Braid's authentication keeps it out, not the cluster's name. */
    private HazelcastEngine outsider(HazelcastInstance client) {
        return getName().equals(Node.WITHOUT_SECRET) ? HazelcastEngine.of(client) : HazelcastEngine.of(client, Node.WRONG_SECRET);
    }

    /** A thread that fails ends the process, which then starts again. */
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

    /** As {@code braid member} does and the guide advises: a thread of Hazelcast may have died of the error. */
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

    /** With the times of {@code braid member}. */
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

    /** Connects without the secret, which the outsider's engine would otherwise inherit from the client. */
    private static HazelcastInstance connect() {
        while (true) {
            try {
                return HazelcastEngine.connectToCluster(CLUSTER, addresses().toArray(String[]::new)).hazelcast();
            } catch (EngineException e) {
                // the members are starting, or cut off
            }
        }
    }

    /** Records the members that are listed, and ends the process with Hazelcast, as {@code braid member} does. */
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
                // as planned
            }
        }
        crash();
    }

    /** Takes all memory again and again, until a time of {@link System#nanoTime}. */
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
            crash(); // the run has ended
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

    /** One megabyte, written more often than the heap has room for. */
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
