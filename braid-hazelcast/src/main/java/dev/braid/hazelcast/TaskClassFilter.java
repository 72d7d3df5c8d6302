package dev.braid.hazelcast;

import com.hazelcast.config.ClassFilter;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import java.io.ObjectInputFilter;
import org.jspecify.annotations.Nullable;

/** Accepts the classes that a member's configuration lets Hazelcast deserialize, by the same rules. */
record TaskClassFilter(JavaSerializationFilterConfig config) implements ObjectInputFilter {

    private static final ClassFilter DEFAULTS = new ClassFilter().addPrefixes("com.hazelcast.", "java", "[");

    /** Returns the filter for the tasks and results that a member or client receives; null if none is configured. */
    static @Nullable TaskClassFilter of(HazelcastInstance hazelcast) {
        JavaSerializationFilterConfig config = InstanceSetting.TASK_FILTER.get(hazelcast.getUserContext());
        if (config == null) {
            config = hazelcast.getConfig().getSerializationConfig().getJavaSerializationFilterConfig();
        }
        return config == null ? null : new TaskClassFilter(config);
    }

    static JavaSerializationFilterConfig acceptingAll() {
        return new JavaSerializationFilterConfig().setDefaultsDisabled(true);
    }

    @Override
    public Status checkInput(FilterInfo info) {
        Class<?> type = info.serialClass();
        return type == null || accepts(listedName(type)) ? Status.UNDECIDED : Status.REJECTED;
    }

    /** Returns the name of a class or, for a lambda, of the class that has it: the JVM makes {@code Crawler$$Lambda/0x123} of it. */
    private static String listedName(Class<?> type) {
        String name = type.getName();
        int lambda = name.indexOf("$$Lambda/");
        return lambda < 0 ? name : name.substring(0, lambda);
    }

    private boolean accepts(String name) {
        if (config.getBlacklist().isListed(name)) {
            return false;
        }
        ClassFilter accepted = config.getWhitelist();
        return config.isDefaultsDisabled()
                ? accepted.isEmpty() || accepted.isListed(name)
                : accepted.isListed(name) || DEFAULTS.isListed(name);
    }
}
