package dev.braid.spring.shutdown;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/**
 * Switches Hazelcast's shutdown hook off for members that are beans. On SIGTERM the hook would end a member and its tasks while Spring
 * drains it; Spring shuts the member down itself, when it destroys the bean.
 */
final class HazelcastHookPostProcessor implements InstantiationAwareBeanPostProcessor, PriorityOrdered, DisposableBean {

    // A member registers its hook when it starts, and a bean method may start it from a Config that nobody else sees. Only the system
    // property reaches that, and it yields to a value in the configuration. It is set only while such a bean is created, so that other
    // members in the JVM keep their hooks. Then the value is copied into the new member's configuration, where Braid looks to warn.

    private static final String HOOK = "hazelcast.shutdownhook.enabled";

    /** The bean for which the system property is set; null if this has not set it. Guarded by this. */
    private @Nullable String starting;

    /** The members that were there before that bean. Guarded by this. */
    private Set<HazelcastInstance> earlier = Set.of();

    /** Early, for members that other post-processors need. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public synchronized @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
        if (HazelcastInstance.class.isAssignableFrom(type) && System.getProperty(HOOK) == null) {
            starting = name;
            earlier = Hazelcast.getAllHazelcastInstances();
            System.setProperty(HOOK, "false");
        }
        return null;
    }

    @Override
    public synchronized Object postProcessBeforeInitialization(Object bean, String name) {
        if (name.equals(starting)) {
            for (HazelcastInstance member : Hazelcast.getAllHazelcastInstances()) {
                if (!earlier.contains(member)) {
                    member.getConfig().getProperties().putIfAbsent(HOOK, "false");
                }
            }
            clearProperty();
        }
        return bean;
    }

    /** The property is still set if the bean could not be created. */
    @Override
    public synchronized void destroy() {
        if (starting != null) {
            clearProperty();
        }
    }

    private void clearProperty() {
        System.clearProperty(HOOK);
        starting = null;
        earlier = Set.of();
    }
}
