package dev.braid.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.FanOut;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteTask;
import dev.braid.hazelcast.HazelcastEngine;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;

/** Tests an application whose replicas form a Hazelcast cluster. */
@Tag("slow")
class ClusterInSpringTest {

    private static final String NO_SECRET = "braid.cluster.no-secret=true";

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Shop {

        @Bean
        Config hazelcastConfig() {
            var config = new Config();
            config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
            config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
            config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
            config.setProperty("hazelcast.phone.home.enabled", "false");
            config.setProperty("hazelcast.socket.bind.any", "false");
            config.setProperty("hazelcast.logging.type", "none");
            return config;
        }
    }

    /** Loads the shared test properties, which disable telemetry export. */
    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withInitializer(new ConfigDataApplicationContextInitializer());

    @AfterEach
    void clear() {
        MDC.clear();
        LocaleContextHolder.resetLocaleContext();
        SecurityContextHolder.clearContext();
    }

    @Test
    void tasks_run_on_the_configured_member_and_inherit_thread_locals() {
        MDC.put("order", "4711");
        LocaleContextHolder.setLocale(Locale.KOREA);
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ada", "secret"));

        String[] profile = {"braid.cluster.slots=3", "braid.cluster.tags=eu,ssd", "braid.cluster.resources.gpu=2", NO_SECRET};

        application.withUserConfiguration(Shop.class).withPropertyValues(profile).run(context -> {
            FanOut policy = context.getBean(FanOut.class);
            Engine cluster = context.getBean(Engine.class);

            assertThat(policy.on(cluster).withTag("ssd").withResource("gpu", 2).map(List.of(1, 2), ClusterInSpringTest::found))
                    .containsExactly("task 1, order 4711, ada, ko_KR", "task 2, order 4711, ada, ko_KR");
        });
    }

    private static String found(int task) {
        assertThat(RemoteTask.current()).isPresent();
        String user = Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication()).getName();
        return "task " + task + ", order " + MDC.get("order") + ", " + user + ", " + LocaleContextHolder.getLocale();
    }

    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static final CountDownLatch RELEASED = new CountDownLatch(1);

    @Test
    void shutdown_waits_for_a_task_from_a_remote_caller_before_destroying_beans() {
        application.withUserConfiguration(Shop.class, Pool.class).withPropertyValues(NO_SECRET).run(context -> {
            String address = context.getBean(HazelcastInstance.class).getCluster().getLocalMember().getAddress().toString();
            try (var caller = HazelcastEngine.connect(address.substring(address.indexOf('[') + 1).replace("]", ""))) {
                CompletableFuture<String> result = CompletableFuture.supplyAsync(() -> callTask(caller), Thread::startVirtualThread);
                BEGUN.await();

                CompletableFuture<Void> shutdown = CompletableFuture.runAsync(context.getSourceApplicationContext()::close, Thread::startVirtualThread);
                while (!isShutdownWaiting() && !shutdown.isDone()) {
                    Thread.onSpinWait();
                }
                RELEASED.countDown();

                shutdown.join();
                assertThat(result).isCompletedWithValue("attempt 1, pool open");
            }
        });
    }

    private static boolean isShutdownWaiting() {
        return Thread.getAllStackTraces().entrySet().stream().anyMatch(thread -> thread.getKey().getName().equals("braid-shutdown")
                && Stream.of(thread.getValue()).anyMatch(frame -> frame.getMethodName().equals("drain")));
    }

    private static String callTask(Engine caller) {
        try {
            return FanOut.unlimited().on(caller).map(List.of(1), _ -> {
                BEGUN.countDown();
                RELEASED.await();
                return "attempt " + RemoteTask.current().orElseThrow().attempt() + ", pool " + (Pool.closed ? "closed" : "open");
            }).getFirst();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Simulates a connection pool that tasks depend on. */
    static class Pool implements DisposableBean {

        private static volatile boolean closed;

        @Override
        public void destroy() {
            closed = true;
        }
    }

    @Test
    void an_application_that_does_not_use_the_cluster_needs_no_secret_and_runs_no_tasks() {
        application.withUserConfiguration(Shop.class).run(context -> {
            HazelcastInstance member = context.getBean(HazelcastInstance.class);
            try (var caller = HazelcastEngine.connect("127.0.0.1:" + member.getCluster().getLocalMember().getAddress().getPort())) {
                assertThatThrownBy(() -> FanOut.limit(1).on(caller).map(List.of("a"), String::length))
                        .hasMessageContaining("braid.cluster.secret-file");
            }

            context.stop();
            context.start();

            assertThat(member.getLifecycleService().isRunning()).isTrue();
            assertThatThrownBy(() -> context.getBean(Engine.class)).hasMessageContaining("braid.cluster.secret-file");
        });
    }

    @Test
    void an_application_without_hazelcast_has_no_engine() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(HazelcastAutoConfiguration.class, BraidClusterAutoConfiguration.class))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Engine.class).doesNotHaveBean(HazelcastInstance.class));
    }
}
