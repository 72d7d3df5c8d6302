package dev.braid.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.ClasspathYamlConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.hazelcast.HazelcastEngine;
import dev.braid.hazelcast.MemberConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** Tests {@code braid.cluster.secret-file} and {@code braid.cluster.no-secret} with each way of starting Hazelcast. */
@Tag("slow")
class ClusterSecretInSpringTest {

    @TempDir Path directory;

    private Path file;
    private ApplicationContextRunner application;

    private final ApplicationContextRunner unconfigured = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    HazelcastAutoConfiguration.class, BraidClusterAutoConfiguration.class, BraidClusterSecretAutoConfiguration.class))
            .withPropertyValues("spring.hazelcast.config=classpath:lone-member.yaml");

    @BeforeEach
    void createSecret() throws IOException {
        file = Files.writeString(directory.resolve("secret"), ClusterSecret.generateText());
        application = unconfigured.withPropertyValues("braid.cluster.secret-file=" + file);
    }

    private static Config loneMember() {
        return new ClasspathYamlConfig("lone-member.yaml");
    }

    private static String addressOf(HazelcastInstance member) {
        return "127.0.0.1:" + member.getCluster().getLocalMember().getAddress().getPort();
    }

    private static List<Integer> call(Engine cluster) throws InterruptedException {
        return FanOut.unlimited().on(cluster).map(List.of("abc"), String::length);
    }

    private void assertRequiresSecret(ApplicationContext context) throws Exception {
        String address = addressOf(context.getBean(HazelcastInstance.class));
        try (var without = HazelcastEngine.connect(address);
                var with = HazelcastEngine.connectToCluster("dev", ClusterSecret.read(file), address)) {
            assertThatThrownBy(() -> call(without)).hasMessageContaining("requires a cluster secret");
            assertThat(call(with)).containsExactly(3);
            assertThat(call(context.getBean(Engine.class))).containsExactly(3);
        }
    }

    @Test
    void a_member_configured_in_yaml_starts_with_the_secret() {
        application.run(this::assertRequiresSecret);
    }

    @ParameterizedTest
    @ValueSource(classes = {ConfigBean.class, MemberFromConfigBean.class, MemberWithInjectedSecret.class, EngineBean.class})
    void a_member_configured_by_application_beans_starts_with_the_secret(Class<?> beans) {
        application.withUserConfiguration(beans).run(this::assertRequiresSecret);
    }

    @Test
    void a_member_bean_without_the_secret_is_shut_down_and_startup_fails() {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(loneMember());

        assertRejects(member, application.withBean(HazelcastInstance.class, () -> member));
    }

    @Test
    void a_manually_registered_member_without_the_secret_is_also_rejected() {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(loneMember());

        assertRejects(member, application.withInitializer(context -> context.getBeanFactory().registerSingleton("member", member)));
    }

    private void assertRejects(HazelcastInstance member, ApplicationContextRunner runner) {
        try {
            runner.run(context -> assertThat(context).getFailure().hasMessageContainingAll(file.toString(), "MemberConfigs.requireSecret"));
            assertThat(member.getLifecycleService().isRunning()).isFalse();
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    @Test
    void a_client_uses_the_secret() {
        application.run(server -> {
            var config = new ClientConfig();
            config.getNetworkConfig().addAddress(addressOf(server.getBean(HazelcastInstance.class)));
            config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
            application
                    .withBean(HazelcastInstance.class, () -> HazelcastClient.newHazelcastClient(config),
                            bean -> bean.setDestroyMethodName("shutdown"))
                    .run(client -> assertThat(call(client.getBean(Engine.class))).containsExactly(3));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "false", "no-such-file"})
    void an_invalid_secret_file_path_fails_startup(String value) {
        application.withPropertyValues("braid.cluster.secret-file=" + value)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll("braid.cluster.secret-file", value));
    }

    @ParameterizedTest
    @ValueSource(classes = {EngineUser.class, EngineBean.class})
    void without_a_secret_startup_fails_if_the_application_uses_an_engine(Class<?> beans) {
        assertNamesProperties(unconfigured.withUserConfiguration(beans));
    }

    @ParameterizedTest
    @ValueSource(strings = {"braid.cluster.slots=8", "braid.cluster.no-secret=false"})
    void without_a_secret_startup_fails_if_the_member_is_configured_for_tasks(String property) {
        assertNamesProperties(unconfigured.withPropertyValues(property));
    }

    @Test
    void a_secret_and_the_opt_out_contradict_each_other() {
        assertNamesProperties(application.withPropertyValues("braid.cluster.no-secret=true"));
    }

    private static void assertNamesProperties(ApplicationContextRunner runner) {
        runner.run(context ->
                assertThat(context).getFailure().hasMessageContainingAll("braid.cluster.secret-file", "braid.cluster.no-secret=true"));
    }

    @Test
    void the_opt_out_also_applies_to_a_member_that_the_application_starts() {
        unconfigured.withPropertyValues("braid.cluster.no-secret=true")
                .withBean(HazelcastInstance.class, () -> Hazelcast.newHazelcastInstance(loneMember()),
                        bean -> bean.setDestroyMethodName("shutdown"))
                .run(context -> {
                    try (var caller = HazelcastEngine.connect(addressOf(context.getBean(HazelcastInstance.class)))) {
                        assertThat(call(caller)).containsExactly(3);
                    }
                });
    }

    @Test
    void a_member_that_is_hardened_in_code_gets_its_engine_at_startup() throws IOException {
        Config config = MemberConfigs.harden(loneMember(), ClusterSecret.read(file));

        unconfigured.withBean(Config.class, () -> config).run(context -> {
            assertThat(context.getBeanFactory().containsSingleton("braidCluster")).as("the engine, which shutdown drains").isTrue();
            assertThat(call(context.getBean(Engine.class))).containsExactly(3);
        });
    }

    record EngineUser(Engine cluster) {}

    static class ConfigBean {

        @Bean
        Config config() {
            return loneMember();
        }
    }

    static class MemberFromConfigBean extends ConfigBean {

        @Bean
        HazelcastInstance hazelcast(Config config) {
            return Hazelcast.newHazelcastInstance(config);
        }
    }

    static class MemberWithInjectedSecret {

        @Bean
        HazelcastInstance hazelcast(ClusterSecret secret) {
            return Hazelcast.newHazelcastInstance(MemberConfigs.requireSecret(loneMember(), secret));
        }
    }

    static class EngineBean {

        @Bean
        HazelcastEngine engine(HazelcastInstance hazelcast) {
            return HazelcastEngine.of(hazelcast, 2);
        }
    }
}
