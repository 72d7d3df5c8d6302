package dev.braid.spring.shutdown;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.core.PriorityOrdered;

/**
 * Disables Hazelcast's shutdown hook for members that are beans. On SIGTERM, the hook would terminate a member and its tasks while Spring
 * is still draining it. The hook is not needed, because Spring shuts the member down when it destroys the bean.
 */
final class HazelcastHookPostProcessor implements InstantiationAwareBeanPostProcessor, PriorityOrdered, DisposableBean {

    // A member registers its hook when it starts. A bean method may start it from a Config that we cannot access, so the only way to
    // disable the hook is this system property. An explicit value in the Config still takes precedence. The property is set only while a
    // member bean is being created, so other members in the JVM keep their hooks. Afterward, the value is copied to the new member's
    // Config, which Braid checks before it warns about an enabled hook.

    private static final String HOOK = "hazelcast.shutdownhook.enabled";

    /** The name of the member bean being created, or null if this class has not set the system property. Guarded by {@code this}. */
    private @Nullable String starting;

    /** The members that already existed when the system property was set. Guarded by {@code this}. */
    private Set<HazelcastInstance> earlier = Set.of();

    /**
     * The value is arbitrary. Implementing {@link PriorityOrdered} registers this post-processor early enough to see members that other
     * post-processors depend on.
     */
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

    /** Clears the system property, which is still set if creating a member bean failed. */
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
