package dev.braid.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import java.util.Objects;

/**
 * Adds Braid's settings to a member's configuration, so that they apply from the moment its port opens. Call these methods before the
 * member starts. Each one modifies and returns the given configuration.
 *
 * <pre>{@code
 * ClusterSecret secret = ClusterSecret.read(Path.of("/etc/braid/cluster-secret"));
 * HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(MemberConfigs.requireSecret(Config.load(), secret));
 * HazelcastEngine cluster = HazelcastEngine.of(hazelcast, secret);
 * }</pre>
 */
public final class MemberConfigs {

    private MemberConfigs() {}

    /**
     * Makes the member reject Braid's requests unless they are authenticated with {@code secret}. The member's own calls use the secret
     * too. The cluster name does not change, and Hazelcast's own services, such as executors and maps, are not protected.
     *
     * @throws IllegalStateException if the configuration already has a different secret, or belongs to a running member that has none
     */
    public static Config requireSecret(Config config, ClusterSecret secret) {
        Objects.requireNonNull(secret, "secret");
        ClusterSecret earlier = InstanceSetting.SECRET.get(config.getUserContext());
        if (earlier != null && !earlier.equals(secret)) {
            throw new IllegalStateException("MemberConfigs.requireSecret(…, " + secret + "): the configuration already requires "
                    + earlier + ", which is different; a member has one secret, so set it in one place");
        }
        return set(config, InstanceSetting.SECRET, secret, "requireSecret");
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

    @SuppressWarnings("ReferenceEquality") // a member wraps its configuration, so only the shared map identifies it
    private static <T> Config set(Config config, InstanceSetting<T> setting, T value, String method) {
        if (value.equals(setting.get(config.getUserContext()))) {
            return config;
        }
        for (HazelcastInstance member : Hazelcast.getAllHazelcastInstances()) {
            if (member.getLifecycleService().isRunning() && member.getConfig().getUserContext() == config.getUserContext()) {
                throw new IllegalStateException("MemberConfigs." + method + ": the member " + member.getName()
                        + " has already started with this configuration; call this before Hazelcast.newHazelcastInstance");
            }
        }
        setting.put(config.getUserContext(), value);
        return config;
    }
}
