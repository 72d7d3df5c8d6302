package dev.braid.hazelcast;

import com.hazelcast.config.JavaSerializationFilterConfig;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A typed key in Hazelcast's user context. A member or client copies that map from its configuration before it opens a socket. */
record InstanceSetting<T>(String key, Class<T> type) {

    static final InstanceSetting<ClusterSecret> SECRET = new InstanceSetting<>("dev.braid.secret", ClusterSecret.class);
    static final InstanceSetting<Boolean> NO_SECRET = new InstanceSetting<>("dev.braid.noSecret", Boolean.class);
    static final InstanceSetting<MemberProfile> PROFILE = new InstanceSetting<>("dev.braid.profile", MemberProfile.class);
    static final InstanceSetting<ClassLoader> TASK_LOADER = new InstanceSetting<>("dev.braid.taskLoader", ClassLoader.class);
    static final InstanceSetting<JavaSerializationFilterConfig> TASK_FILTER =
            new InstanceSetting<>("dev.braid.taskFilter", JavaSerializationFilterConfig.class);

    /** Casts instead of testing the type, so that a secret from another class loader fails rather than counting as no secret. */
    @Nullable T get(Map<String, Object> userContext) {
        return type.cast(userContext.get(key));
    }

    void put(Map<String, Object> userContext, T value) {
        userContext.put(key, value);
    }
}
