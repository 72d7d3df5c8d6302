package dev.braid.hazelcast;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.CompactSerializationConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Adds Braid's settings to a member's configuration, so that they apply from the moment its port opens. Call these methods before the
 * member starts. Each one modifies and returns the given configuration.
 *
 * <pre>{@code
 * ClusterSecret secret = ClusterSecret.read(Path.of("/etc/braid/cluster-secret"));
 * HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(MemberConfigs.harden(Config.load(), secret));
 * HazelcastEngine cluster = HazelcastEngine.of(hazelcast, secret);
 * }</pre>
 *
 * <p>A member runs no tasks unless its configuration has been passed to {@link #harden}, {@link #requireSecret} or {@link #withoutSecret}.
 */
public final class MemberConfigs {

    private MemberConfigs() {}

    /**
     * Configures a member that exists only for Braid, with the same protections as {@code braid member}. If the application also stores
     * its own data in Hazelcast, or uses Hazelcast's executors, call {@link #requireSecret} instead.
     *
     * <ul>
     *   <li>The member {@linkplain #requireSecret requires} {@code secret}.
     *   <li>The cluster name becomes {@link HazelcastEngine#clusterName HazelcastEngine.clusterName(secret)}, which cannot be guessed. A
     *       name other than Hazelcast's default is kept as a prefix, followed by a hyphen.
     *   <li>Hazelcast deserializes no application classes. The configuration's class loader and Java serialization filter now apply only to
     *       authenticated tasks and results, unless {@link #setTaskClasses} replaces them.
     *   <li>Clients cannot run management operations, except from Management Center's trusted interfaces, if you have set any.
     * </ul>
     *
     * <p>Call this after your own settings, which could otherwise undo these. The network settings do not change.
     *
     * @throws IllegalStateException if the configuration has a different secret, was passed to {@link #withoutSecret}, or belongs to a
     *     running member
     */
    public static Config harden(Config config, ClusterSecret secret) {
        requireNotStarted(config, "harden");
        requireSecret(config, secret);
        String derived = HazelcastEngine.clusterName(secret);
        String name = config.getClusterName();
        if (!name.endsWith(derived)) {
            config.setClusterName(name.equals(Config.DEFAULT_CLUSTER_NAME) ? derived : name + "-" + derived);
        }
        restrictDeserialization(config);
        // No connection comes from this address, so all management operations are denied. An empty list would allow them.
        config.getManagementCenterConfig().setDataAccessEnabled(false).addTrustedInterface("0.0.0.0");
        return config;
    }

    private static void restrictDeserialization(Config config) {
        SerializationConfig serialization = config.getSerializationConfig();
        ClassLoader loader = Stream.of(config.getClassLoader(), Thread.currentThread().getContextClassLoader())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(MemberConfigs.class.getClassLoader());
        if (InstanceSetting.TASK_LOADER.get(config.getUserContext()) == null) {
            JavaSerializationFilterConfig filter = serialization.getJavaSerializationFilterConfig();
            setTaskClasses(config, loader, filter == null ? TaskClassFilter.acceptingAll() : filter);
        }
        var envelopes = new EnvelopeFilter();
        serialization.setJavaSerializationFilterConfig(only(envelopes));
        disableReflection(serialization.getCompactSerializationConfig());
        config.setClassLoader(new RestrictedClassLoader(
                loader,
                name -> name.startsWith("java.") || name.startsWith("com.hazelcast.") || envelopes.isListed(name),
                "a member from MemberConfigs.harden",
                "to use your own classes with Hazelcast, call MemberConfigs.requireSecret instead"));
    }

    /** Keeps the Compact format from creating objects of Hazelcast's own classes, which the class loader has to allow. */
    private static void disableReflection(CompactSerializationConfig compact) {
        try {
            CompactSerializationConfig.class.getMethod("setZeroConfigFilter", JavaSerializationFilterConfig.class)
                    .invoke(compact, only(new ClassFilter()));
        } catch (NoSuchMethodException e) {
            // Hazelcast has this setting only since 5.7.
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot restrict Hazelcast's Compact serialization", e);
        }
    }

    private static JavaSerializationFilterConfig only(ClassFilter accepted) {
        return new JavaSerializationFilterConfig().setDefaultsDisabled(true).setWhitelist(accepted);
    }

    /**
     * Makes the member reject Braid's requests unless they are authenticated with {@code secret}. The member's own calls use the secret
     * too. Unlike {@link #harden}, this changes nothing else, so Hazelcast's own services, such as executors and maps, are not protected.
     *
     * @throws IllegalStateException if the configuration has a different secret, was passed to {@link #withoutSecret}, or belongs to a
     *     running member that has no secret
     */
    public static Config requireSecret(Config config, ClusterSecret secret) {
        Objects.requireNonNull(secret, "secret");
        ClusterSecret earlier = InstanceSetting.SECRET.get(config.getUserContext());
        if (earlier != null && !earlier.equals(secret)) {
            throw new IllegalStateException("MemberConfigs.requireSecret(…, " + secret + "): the configuration already requires "
                    + earlier + ", which is different; a member has one secret, so set it in one place");
        }
        if (isWithoutSecret(config)) {
            throw contradiction(secret);
        }
        return set(config, InstanceSetting.SECRET, secret, "requireSecret");
    }

    /**
     * Lets the member run tasks for callers that have no secret. <b>Anyone who can connect to its port can then run code in its
     * process,</b> including other users of the same machine. The member logs one warning about that.
     *
     * <p>Unlike the other methods, this one also accepts the configuration of a running member.
     *
     * @throws IllegalStateException if the configuration requires a secret
     */
    public static Config withoutSecret(Config config) {
        ClusterSecret secret = InstanceSetting.SECRET.get(config.getUserContext());
        if (secret != null) {
            throw contradiction(secret);
        }
        InstanceSetting.NO_SECRET.put(config.getUserContext(), true);
        return config;
    }

    static boolean isWithoutSecret(Config config) {
        return InstanceSetting.NO_SECRET.get(config.getUserContext()) != null;
    }

    private static IllegalStateException contradiction(ClusterSecret secret) {
        return new IllegalStateException("a member cannot both require " + secret + " and run without a secret; remove the secret or"
                + " MemberConfigs.withoutSecret (in Spring Boot, braid.cluster.no-secret)");
    }

    /**
     * Sets the slots, tags and resources that the member starts with.
     *
     * @throws IllegalStateException if this would change the configuration of a running member
     * @see HazelcastEngine#of(HazelcastInstance, MemberProfile)
     */
    public static Config setProfile(Config config, MemberProfile profile) {
        return set(config, InstanceSetting.PROFILE, Objects.requireNonNull(profile, "profile"), "setProfile");
    }

    /**
     * Gives tasks their own class loader and serialization filter instead of Hazelcast's. The filter also applies to the results of the
     * member's own calls. Hazelcast's filter then has to accept only {@code dev.braid.hazelcast.MemberCall} and {@code [B} for Braid.
     *
     * @throws IllegalStateException if this would change the configuration of a running member
     */
    public static Config setTaskClasses(Config config, ClassLoader loader, JavaSerializationFilterConfig filter) {
        Objects.requireNonNull(filter, "filter");
        set(config, InstanceSetting.TASK_LOADER, Objects.requireNonNull(loader, "loader"), "setTaskClasses");
        return set(config, InstanceSetting.TASK_FILTER, filter, "setTaskClasses");
    }

    private static <T> Config set(Config config, InstanceSetting<T> setting, T value, String method) {
        if (!value.equals(setting.get(config.getUserContext()))) {
            requireNotStarted(config, method);
            setting.put(config.getUserContext(), value);
        }
        return config;
    }

    @SuppressWarnings("ReferenceEquality") // a member wraps its configuration, so only the shared map identifies it
    private static void requireNotStarted(Config config, String method) {
        for (HazelcastInstance member : Hazelcast.getAllHazelcastInstances()) {
            if (member.getLifecycleService().isRunning() && member.getConfig().getUserContext() == config.getUserContext()) {
                throw new IllegalStateException("MemberConfigs." + method + ": the member " + member.getName()
                        + " has already started with this configuration; call this before Hazelcast.newHazelcastInstance");
            }
        }
    }
}
