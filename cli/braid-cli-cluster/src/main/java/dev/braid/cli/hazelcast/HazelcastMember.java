package dev.braid.cli.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.EngineException;
import dev.braid.cli.cluster.MemberSettings;
import dev.braid.cli.cluster.OutputRequest;
import dev.braid.cli.cluster.RunningMember;
import dev.braid.cli.cluster.SecretSetting;
import dev.braid.engine.ClusterSecret;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A Hazelcast member that runs in this process. */
record HazelcastMember(HazelcastEngine engine) implements RunningMember {

    private static final int FIRST_PORT = 5701;

    /** @throws EngineException if the member cannot be started */
    static HazelcastMember start(MemberSettings settings, Consumer<String> printError) {
        String host = localAddress(settings, printError);
        Hazelcast.setOutOfMemoryHandler(new OutOfMemoryExit());
        RejectionLog rejections = new RejectionLog(settings.secret(), printError, System::nanoTime);
        Config config = config(settings, host, rejections::objectRejected);
        rejections.install(config);
        HazelcastInstance hazelcast;
        try {
            hazelcast = Hazelcast.newHazelcastInstance(config);
        } catch (HazelcastException | IllegalStateException e) {
            boolean isPortTaken = String.valueOf(e.getMessage()).contains("already in use");
            throw new EngineException(
                    isPortTaken
                            ? "--bind " + host + ":" + settings.port().orElse(FIRST_PORT) + ": the port is already in use; "
                                    + "omit it to use the next free port"
                            : "cannot start: " + e.getMessage(),
                    e);
        }
        HazelcastMember member = new HazelcastMember(HazelcastEngine.of(hazelcast));
        if (!settings.join().isEmpty() && member.memberCount() == 1) {
            printError.accept("no member " + (rejections.wasJoinRefused() ? "with a matching secret " : "") + "has responded at "
                    + String.join(", ", settings.join()) + " yet, so this is the first member of a new cluster");
        }
        return member;
    }

    /** Resolves the bind address, checks that it is local, and warns about the risks of listening on it. */
    private static String localAddress(MemberSettings settings, Consumer<String> printError) {
        try {
            InetAddress address = InetAddress.getByName(settings.host());
            if (!address.isAnyLocalAddress() && NetworkInterface.getByInetAddress(address) != null) {
                warning(address, settings.secret()).ifPresent(printError);
                return address.getHostAddress();
            }
        } catch (IOException e) {
            // reported below, like any other address that is not local
        }
        throw new EngineException("--bind " + settings.host() + ": not an address of this machine; run ip addr to list its addresses");
    }

    static Optional<String> warning(InetAddress address, SecretSetting secret) {
        String unencrypted = "traffic to " + address.getHostAddress() + " is not encrypted, so use this address only on a trusted network";
        if (secret instanceof SecretSetting.Present) {
            return address.isLoopbackAddress() ? Optional.empty() : Optional.of("warning: " + unencrypted);
        }
        String who = address.isLoopbackAddress() ? "every user of this machine" : "anyone who can reach " + address.getHostAddress();
        return Optional.of("warning: " + who + " can run commands here as " + System.getProperty("user.name") + ", because this member has "
                + secret + "; to prevent that, restart it without that option"
                + (address.isLoopbackAddress() ? "" : "; " + unencrypted));
    }

    /** Builds the complete configuration up front, because settings applied after startup would miss the first requests. */
    static Config config(MemberSettings settings, String host, Consumer<String> onRejectedClass) {
        TaskClasses classes = TaskClasses.of(settings.classPath());
        Config config = MemberConfigs.setProfile(new Config(), settings.profile());
        NetworkConfig network = config.getNetworkConfig()
                .setPort(settings.port().orElse(FIRST_PORT))
                .setPortAutoIncrement(settings.port().isEmpty());
        network.getInterfaces().setEnabled(true).addInterface(host);
        JoinConfig join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(settings.join());
        JavaSerializationFilterConfig filter = new JavaSerializationFilterConfig();
        filter.setWhitelist(classes.filter().addPrefixes("dev.braid."));
        if (settings.secret() instanceof SecretSetting.Present present) {
            MemberConfigs.setTaskClasses(config, classes.loader(), filter);
            harden(config, present.secret(), onRejectedClass);
        } else {
            MemberConfigs.withoutSecret(config);
            config.setClassLoader(classes.loader()).getSerializationConfig().setJavaSerializationFilterConfig(filter);
        }
        config.getMemberAttributeConfig()
                .setAttribute(HazelcastCluster.SLOTS, String.valueOf(settings.profile().slots()))
                .setAttribute(HazelcastCluster.VERSION, settings.version())
                .setAttribute(HazelcastCluster.TAGS, String.join(",", settings.profile().tags()));
        config.getMetricsConfig().setEnabled(false);
        config.setProperty("hazelcast.socket.bind.any", "false");
        // Hazelcast's shutdown hook would stop the member before its tasks have finished.
        config.setProperty("hazelcast.shutdownhook.enabled", "false");
        config.setProperty("hazelcast.wait.seconds.before.join", "0");
        // A killed member is detected when a message to it fails, so detection time depends on the heartbeat interval, not the timeout.
        config.setProperty("hazelcast.heartbeat.interval.seconds", "1");
        // This timeout must exceed the 12 s after which callers give up on an unresponsive member. It should not be much longer, because
        // every new call waits for that member until it is expelled.
        config.setProperty("hazelcast.max.no.heartbeat.seconds", "20");
        // An expelled member rejoins only during a split-brain merge check, which by default runs after 300 s and then every 120 s.
        config.setProperty("hazelcast.merge.first.run.delay.seconds", "15");
        config.setProperty("hazelcast.merge.next.run.delay.seconds", "10");
        return config;
    }

    private static void harden(Config config, ClusterSecret secret, Consumer<String> onRejectedClass) {
        MemberConfigs.harden(config.setClassLoader(HazelcastMember.class.getClassLoader()), secret);
        SignedOutputCall.register(config, new SignedOutput.Server(secret, OutputRequest::answer));
        JavaSerializationFilterConfig filter = config.getSerializationConfig().getJavaSerializationFilterConfig();
        filter.setWhitelist(new ReportingFilter(filter.getWhitelist().addClasses(SignedOutputCall.class.getName()), onRejectedClass));
    }

    @Override
    public String address() {
        return HazelcastCluster.address(engine.hazelcast().getCluster().getLocalMember());
    }

    @Override
    public int memberCount() {
        return engine.hazelcast().getCluster().getMembers().size();
    }

    @Override
    public void drain(Duration timeout) throws InterruptedException {
        engine.drain(timeout);
    }

    /** Polls the lifecycle state, because listeners are not notified when Hazelcast shuts a member down on its own. */
    @Override
    public Optional<String> failure() {
        return engine.hazelcast().getLifecycleService().isRunning()
                ? Optional.empty()
                : Optional.of("Hazelcast has shut this member down, possibly because it could not rejoin its cluster; restart it");
    }

    @Override
    public void close() {
        // After a failure, shutdown() would wait for Hazelcast's own shutdown, which may never finish.
        if (failure().isEmpty()) {
            engine.hazelcast().shutdown();
        }
    }
}
