package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;

/** Tests the {@code retry.on} property in YAML, which parses an unquoted {@code on} key as {@code true}. */
class YamlKeyPostProcessorTest {

    @ParameterizedTest
    @ValueSource(strings = {"on: java.io.IOException", "on: [java.io.IOException]", "on:\n        - java.io.IOException", "'on': java.io.IOException"})
    void retry_exception_types_are_bound_whether_or_not_the_yaml_key_is_quoted(String on) throws IOException {
        String yaml = "braid:\n  fan-out:\n    calls:\n      retry:\n        times: 1\n        " + on.replace("\n", "\n  ");
        var environment = new StandardEnvironment();
        new YamlPropertySourceLoader()
                .load("application.yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
                .forEach(environment.getPropertySources()::addFirst);

        new YamlKeyPostProcessor().postProcessEnvironment(environment, new SpringApplication());

        assertThat(FanOutRegistrar.policies(environment).get("calls")).satisfies(calls ->
                assertThat(calls.retry()).isNotNull().satisfies(retry -> assertThat(retry.on()).containsExactly(IOException.class)));
    }
}
