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

/** Makes an engine of the application's {@link HazelcastInstance}, if there is one and {@code braid-hazelcast} is on the class path. */
@AutoConfiguration(afterName = "org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration")
@ConditionalOnClass({HazelcastInstance.class, HazelcastEngine.class})
@ConditionalOnSingleCandidate(HazelcastInstance.class)
@EnableConfigurationProperties(ClusterProperties.class)
class BraidClusterAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(Engine.class)
    HazelcastEngine braidCluster(HazelcastInstance hazelcast, ClusterProperties properties, ClusterSecretPostProcessor secrets) {
        secrets.verify(hazelcast, hazelcast.getName()); // post-processors never see a singleton that was registered ready-made
        return hazelcast.getLocalEndpoint() instanceof Member
                ? HazelcastEngine.of(hazelcast, properties.profile())
                : secrets.secret().map(secret -> HazelcastEngine.of(hazelcast, secret)).orElseGet(() -> HazelcastEngine.of(hazelcast));
    }
}
