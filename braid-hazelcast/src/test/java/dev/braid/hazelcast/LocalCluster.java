package dev.braid.hazelcast;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.members.MemberProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** Real members and clients in this JVM, on loopback. */
final class LocalCluster implements AutoCloseable {

    final String name;

    /** The address of the first member. */
    final String address = FreeAddresses.find(1).getFirst();

    private final List<HazelcastInstance> instances = new ArrayList<>();

    LocalCluster(String name) {
        this.name = name;
    }

    /** A task that returns the address of the member that runs it. */
    static String currentMember(Object task) {
        return Objects.requireNonNull(Thread.currentThread().getContextClassLoader().getName());
    }

    static String addressOf(HazelcastInstance member) {
        return Membership.nameOf(member.getCluster().getLocalMember());
    }

    HazelcastInstance startMember(Consumer<Config> configure) {
        String own = instances.isEmpty() ? address : FreeAddresses.find(1).getFirst();
        Config config = MemberProcess.config(name, own, List.of(address));
        config.setClassLoader(new ClassLoader(own, LocalCluster.class.getClassLoader()) {});
        configure.accept(config);
        instances.add(Hazelcast.newHazelcastInstance(config));
        return instances.getLast();
    }

    HazelcastInstance startClient(Consumer<ClientConfig> configure) {
        var config = new ClientConfig().setClusterName(name);
        config.getNetworkConfig().addAddress(address).getAutoDetectionConfig().setEnabled(false);
        configure.accept(config);
        instances.add(HazelcastClient.newHazelcastClient(config));
        return instances.getLast();
    }

    @Override
    public void close() {
        instances.reversed().forEach(instance -> instance.getLifecycleService().terminate());
    }
}
