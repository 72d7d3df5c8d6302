package dev.braid.spring.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.Engine;
import dev.braid.hazelcast.HazelcastEngine;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Creates an engine for the application's {@link HazelcastInstance} bean if {@code braid-hazelcast} is on the class path. */
@AutoConfiguration(afterName = "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration")
@ConditionalOnClass({HazelcastInstance.class, HazelcastEngine.class})
@ConditionalOnSingleCandidate(HazelcastInstance.class)
@EnableConfigurationProperties(ClusterProperties.class)
class BraidClusterAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(Engine.class)
    HazelcastEngine braidCluster(HazelcastInstance hazelcast, ClusterProperties properties, ClusterSecretPostProcessor secrets) {
        // Verify the secret here too, because a singleton that was registered as an instance bypasses post-processors.
        secrets.verify(hazelcast, hazelcast.getName());
        return hazelcast.getLocalEndpoint() instanceof Member
                ? HazelcastEngine.of(hazelcast, properties.profile())
                : secrets.secret().map(secret -> HazelcastEngine.of(hazelcast, secret)).orElseGet(() -> HazelcastEngine.of(hazelcast));
    }
}
