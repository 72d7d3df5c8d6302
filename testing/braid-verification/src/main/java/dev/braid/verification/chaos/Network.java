package dev.braid.verification.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;

/**
 * Gives each node its own network namespace and connects all the namespaces to a bridge. This process must itself run in a private network
 * namespace, such as the one that {@code bench/chaos} creates, because nothing is cleaned up until that namespace is destroyed.
 */
final class Network {

    private static final String PREFIX = "10.55.0.";

    /** A MAC address that no node uses. Packets sent to this address are silently dropped. */
    private static final String NOWHERE = "02:00:00:00:00:ff";

    private static final String SLOW = "root tbf rate 10mbit burst 32kb latency 200ms";

    private Set<Fault.Route> broken = Set.of();
    private Set<String> slow = Set.of();

    Network() throws InterruptedException {
        if (!run("ip -o link").lines().allMatch(link -> link.contains("state DOWN"))) {
            throw new IllegalStateException("this process has a network already; start it by testing/braid-verification/bench/chaos");
        }
        run("ip link add name hub up type bridge");
        for (String node : Node.ALL) {
            run("ip netns add " + node);
            run("ip link add name to-" + node + " up master hub type veth peer name eth0 netns " + node);
            run("ip -n " + node + " address add " + addressOf(node) + "/24 dev eth0");
            run("ip -n " + node + " link set eth0 up");
            run("ip -n " + node + " link set lo up");
        }
    }

    static String addressOf(String node) {
        return PREFIX + (Node.ALL.indexOf(node) + 1);
    }

    static String nodeAt(String address) {
        return Node.ALL.get(Integer.parseInt(address.substring(PREFIX.length())) - 1);
    }

    /** Returns the prefix that runs a command in the given node's network namespace. */
    static List<String> at(String node) {
        return List.of("ip", "netns", "exec", node);
    }

    void set(Set<Fault.Route> nowBroken, Set<String> nowSlow) throws InterruptedException {
        for (Fault.Route route : without(nowBroken, broken)) {
            run("ip -n " + route.from() + " neighbor replace " + addressOf(route.to()) + " lladdr " + NOWHERE + " dev eth0 nud permanent");
        }
        for (Fault.Route route : without(broken, nowBroken)) {
            run("ip -n " + route.from() + " neighbor delete " + addressOf(route.to()) + " dev eth0");
        }
        for (String node : without(nowSlow, slow)) {
            run("tc qdisc add dev to-" + node + " " + SLOW);
            run("tc -n " + node + " qdisc add dev eth0 " + SLOW);
        }
        for (String node : without(slow, nowSlow)) {
            run("tc qdisc delete dev to-" + node + " root");
            run("tc -n " + node + " qdisc delete dev eth0 root");
        }
        broken = nowBroken;
        slow = nowSlow;
    }

    private static <E> List<E> without(Set<E> all, Set<E> others) {
        return all.stream().filter(element -> !others.contains(element)).toList();
    }

    /** Splits {@code command} at spaces, runs it, and returns its output. */
    static String run(String command) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command.split(" ", -1)).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(command + ": " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
