package dev.braid.spring.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.ClasspathYamlConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.FanOut;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * Tests the shutdown of an application that is a cluster member. Hazelcast's shutdown hook must not kill running tasks before the member is
 * drained.
 */
@Tag("slow")
class MemberShutdownTest {

    private static final String HOOK = "hazelcast.shutdownhook.enabled";
    private static final String YAML = "spring.hazelcast.config=classpath:lone-member.yaml";

    private final ApplicationContextRunner application = new ApplicationContextRunner().withUserConfiguration(Replica.class);
    private final Logger logger = Logger.getLogger("dev.braid.hazelcast");
    private final List<String> log = new CopyOnWriteArrayList<>();

    @BeforeEach
    void recordLog() {
        logger.setFilter(record -> log.add(record.getLevel() + " " + record.getMessage()));
    }

    @AfterEach
    void restoreLog() {
        logger.setFilter(null);
    }

    /** A minimal application with a cluster member, to keep startup fast. */
    @ImportAutoConfiguration({HazelcastAutoConfiguration.class, BraidShutdownAutoConfiguration.class})
    static class Replica {

        @Bean
        HazelcastEngine cluster(HazelcastInstance hazelcast) {
            MemberConfigs.withoutSecret(hazelcast.getConfig());
            return HazelcastEngine.of(hazelcast);
        }
    }

    /** A replica that runs in a separate process. Its only task finishes once the member starts draining. */
    static class ReplicaProcess {

        public static void main(String[] args) throws InterruptedException {
            ApplicationContext context = new SpringApplicationBuilder(Replica.class, ReplicaProcess.class)
                    .web(WebApplicationType.NONE)
                    .properties(YAML)
                    .run();
            FanOut.unlimited().on(context.getBean(HazelcastEngine.class)).forEach(List.of(1), ReplicaProcess::awaitDrain);
        }

        private static void awaitDrain(int task) throws InterruptedException {
            System.out.println("task begun");
            while (Thread.getAllStackTraces().values().stream().flatMap(Stream::of).noneMatch(frame -> frame.getMethodName().equals("drain"))) {
                Thread.sleep(10);
            }
            System.out.println("task ended");
        }

        /** Waits for Hazelcast's shutdown hook, if it is running, so that it always finishes before Spring drains the member. */
        @EventListener(ContextClosedEvent.class)
        void awaitHazelcastsHook() throws InterruptedException {
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("hz.ShutdownThread")) {
                    thread.join();
                }
            }
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
    void a_replica_finishes_its_running_tasks_on_SIGTERM() throws Exception {
        Process replica = ChildJvm.shortLived().options("-Xmx128m").command(ReplicaProcess.class).start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = replica.inputReader()) {
            for (String line; (line = output.readLine()) != null; lines.add(line)) {
                if (line.equals("task begun")) {
                    replica.toHandle().destroy();
                }
            }
        } finally {
            replica.destroyForcibly();
        }

        assertThat(lines).containsOnlyOnce("task begun", "task ended").noneMatch(line -> line.contains(HOOK));
    }

    @Test
    void the_shutdown_hook_is_disabled_for_a_member_started_from_a_config_bean() {
        application.withBean(Config.class, MemberShutdownTest::config).run(context -> assertThat(hasHook(context)).isFalse());

        assertThat(log).isEmpty();
    }

    @Test
    void the_shutdown_hook_is_disabled_for_a_member_that_the_application_creates() {
        application.withBean(HazelcastInstance.class, () -> Hazelcast.newHazelcastInstance(config()), bean -> bean.setDestroyMethodName("shutdown"))
                .run(context -> {
                    assertThat(hasHook(context)).isFalse();
                    assertThat(System.getProperty(HOOK)).as("the system property, which would affect other members").isNull();
                });

        assertThat(log).isEmpty();
    }

    @Test
    void the_shutdown_hook_property_is_cleared_if_the_member_fails_to_start() {
        application.withPropertyValues("spring.hazelcast.config=classpath:application.properties")
                .run(context -> assertThat(context).hasFailed());

        assertThat(System.getProperty(HOOK)).isNull();
    }

    @Test
    void a_shutdown_hook_enabled_in_the_config_is_kept_and_causes_one_warning() {
        application.withBean(Config.class, () -> config().setProperty(HOOK, "true")).run(context -> {
            HazelcastEngine.of(context.getBean(HazelcastInstance.class), 3);
            assertThat(hasHook(context)).isTrue();
        });

        assertThat(log).singleElement().asString().startsWith("WARNING").contains(HOOK);
    }

    @Test
    void a_shutdown_hook_enabled_by_a_system_property_is_kept() {
        application.withPropertyValues(YAML).withSystemProperties(HOOK + "=true").run(context -> assertThat(hasHook(context)).isTrue());
    }

    @Test
    void the_shutdown_hook_is_kept_if_graceful_shutdown_is_disabled() {
        application.withPropertyValues(YAML, "braid.shutdown.enabled=false").run(context -> assertThat(hasHook(context)).isTrue());
    }

    @Test
    void a_restarted_application_runs_cluster_tasks_again() {
        application.withPropertyValues(YAML).run(context -> {
            context.stop();
            context.start();

            assertThat(FanOut.unlimited().on(context.getBean(HazelcastEngine.class)).map(List.of(1), String::valueOf)).containsExactly("1");
        });
    }

    private static Config config() {
        return new ClasspathYamlConfig("lone-member.yaml");
    }

    /**
     * Removes the member's shutdown hook from the JVM, and returns whether it was registered. Checking the configuration would be
     * unreliable, because it may have changed since the member started.
     */
    private static boolean hasHook(ApplicationContext context) {
        Thread hook = (Thread) assertThat(context.getBean(HazelcastInstance.class)).extracting("original.node.shutdownHookThread").actual();
        return Runtime.getRuntime().removeShutdownHook(hook);
    }
}
