package dev.braid.spring.cluster;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.ClusterSecret;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/**
 * Adds the cluster secret or the opt-out to {@link Config} beans, and fails startup if a member bean was started without the secret. Does
 * nothing if neither is configured.
 */
final class ClusterSecretPostProcessor implements BeanPostProcessor, PriorityOrdered {

    static final String PROPERTY = "braid.cluster.secret-file";

    private static final String NO_SECRET = "braid.cluster.no-secret";

    private final @Nullable ClusterSecret secret;
    private final boolean isOptedOut;

    ClusterSecretPostProcessor(Environment environment) {
        Binder binder = Binder.get(environment); // ClusterProperties is not bound this early
        String file = binder.bind(PROPERTY, String.class).orElse(null);
        this.isOptedOut = binder.bind(NO_SECRET, Boolean.class).orElseGet(() -> false);
        if (file != null && isOptedOut) {
            throw new IllegalArgumentException(PROPERTY + " and " + NO_SECRET + "=true contradict each other; remove one of them");
        }
        this.secret = file == null ? null : read(file);
    }

    private static ClusterSecret read(String file) {
        if (file.isBlank()) {
            throw new IllegalArgumentException(PROPERTY + " is empty; set it to the path of the secret");
        }
        try {
            return ClusterSecret.read(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(PROPERTY + ": " + e.getMessage(), e);
        }
    }

    Optional<ClusterSecret> secret() {
        return Optional.ofNullable(secret);
    }

    void configure(Config config) {
        if (secret != null) {
            MemberConfigs.requireSecret(config, secret);
        } else if (isOptedOut) {
            MemberConfigs.withoutSecret(config);
        }
    }

    /**
     * The value is arbitrary. Implementing {@link PriorityOrdered} registers this post-processor early enough to see members that other
     * post-processors depend on.
     */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Config config) {
            configure(config);
        } else if (bean instanceof HazelcastInstance hazelcast) {
            verify(hazelcast, name);
        }
        return bean;
    }

    /** Checks that a running member has the configured secret, or applies the opt-out. On failure, shuts the member down and throws. */
    void verify(HazelcastInstance hazelcast, String name) {
        if ((secret == null && !isOptedOut) || !(hazelcast.getLocalEndpoint() instanceof Member)) {
            return;
        }
        try {
            if (secret == null) {
                MemberConfigs.withoutSecret(hazelcast.getConfig());
            } else {
                HazelcastEngine.of(hazelcast, secret);
            }
        } catch (IllegalStateException e) {
            hazelcast.shutdown(); // Spring does not destroy a bean whose creation failed, so its port would stay open
            if (secret == null) {
                throw e;
            }
            throw new IllegalStateException(PROPERTY + " is set, but the Hazelcast member '" + name + "' started without " + secret
                    + " and has been shut down; start it from a Config bean, or inject the ClusterSecret bean and call"
                    + " MemberConfigs.requireSecret(config, secret) first", e);
        }
    }
}
