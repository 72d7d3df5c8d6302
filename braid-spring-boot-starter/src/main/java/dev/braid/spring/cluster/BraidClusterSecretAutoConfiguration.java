package dev.braid.spring.cluster;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.ClusterSecret;
import dev.braid.hazelcast.HazelcastEngine;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Gives the application's Hazelcast members the cluster secret before they start, whether or not the starter creates their engine. */
@AutoConfiguration
@ConditionalOnClass({HazelcastInstance.class, HazelcastEngine.class})
class BraidClusterSecretAutoConfiguration {

    /**
     * Registers the post-processor even if no secret is configured. AOT processing evaluates conditions at build time, so a condition would
     * miss a secret that is set only in production.
     */
    @Bean
    static ClusterSecretPostProcessor braidClusterSecretPostProcessor(Environment environment) {
        return new ClusterSecretPostProcessor(environment);
    }

    @Bean
    @ConditionalOnProperty(ClusterSecretPostProcessor.PROPERTY)
    ClusterSecret braidClusterSecret(ClusterSecretPostProcessor secrets) {
        return secrets.secret().orElseThrow(() -> new IllegalStateException(
                ClusterSecretPostProcessor.PROPERTY + " was set when the application was built, so set it at runtime too"));
    }

    /** Adds the secret to a configuration loaded from {@code hazelcast.yaml}, which is not a bean and so is not post-processed. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HazelcastConfigCustomizer.class)
    static class ConfigFileConfiguration {

        @Bean
        HazelcastConfigCustomizer braidClusterSecretCustomizer(ClusterSecretPostProcessor secrets) {
            return secrets::configure;
        }
    }
}
