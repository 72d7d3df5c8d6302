package dev.braid.spring.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.Engine;
import dev.braid.hazelcast.HazelcastEngine;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Creates an engine for the application's {@link HazelcastInstance} bean if {@code braid-hazelcast} is on the class path. */
@AutoConfiguration(afterName = "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration")
@ConditionalOnClass({HazelcastInstance.class, HazelcastEngine.class})
@ConditionalOnSingleCandidate(HazelcastInstance.class)
@EnableConfigurationProperties(ClusterProperties.class)
class BraidClusterAutoConfiguration {

    /**
     * Creating the engine fails if the member has no secret and has not opted out. The bean is lazy, so that this does not affect an
     * application that uses Hazelcast only for other purposes. Its member runs no tasks.
     */
    @Bean
    @Lazy
    @ConditionalOnMissingBean(Engine.class)
    HazelcastEngine braidCluster(HazelcastInstance hazelcast, ClusterProperties properties, ClusterSecretPostProcessor secrets) {
        // Verify the secret here too, because a singleton that was registered as an instance bypasses post-processors.
        secrets.verify(hazelcast, hazelcast.getName());
        return hazelcast.getLocalEndpoint() instanceof Member
                ? HazelcastEngine.of(hazelcast, properties.profile())
                : secrets.secret().map(secret -> HazelcastEngine.of(hazelcast, secret)).orElseGet(() -> HazelcastEngine.of(hazelcast));
    }

    /** Creates the engine at startup even if no bean injects it, unless nothing suggests that the application uses Braid's cluster. */
    @Bean
    @ConditionalOnBean(HazelcastEngine.class)
    SmartInitializingSingleton braidClusterStarter(
            HazelcastInstance hazelcast, ObjectProvider<HazelcastEngine> engines, Environment environment) {
        return () -> {
            boolean hasProperties = Binder.get(environment).bind("braid.cluster", Bindable.mapOf(String.class, Object.class)).isBound();
            if (hasProperties || canHaveEngine(hazelcast)) {
                engines.getIfUnique();
            }
        };
    }

    /** The application may have given its member a secret in code. */
    private static boolean canHaveEngine(HazelcastInstance hazelcast) {
        try {
            HazelcastEngine.of(hazelcast);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
