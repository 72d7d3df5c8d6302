package dev.braid.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/** Restores the property name {@code retry.on} in YAML files, because YAML parses an unquoted {@code on} key as {@code true}. */
final class YamlKeyPostProcessor implements EnvironmentPostProcessor {

    private static final Pattern TRUE = Pattern.compile("(" + Pattern.quote(BraidProperties.FAN_OUT) + "\\..+\\.retry)\\[true]");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        for (PropertySource<?> source : environment.getPropertySources().stream().toList()) {
            if (source instanceof OriginTrackedMapPropertySource file
                    && file.getSource().keySet().stream().anyMatch(name -> TRUE.matcher(name).lookingAt())) {
                Map<String, Object> renamed = new LinkedHashMap<>();
                file.getSource().forEach((name, value) -> renamed.put(TRUE.matcher(name).replaceFirst("$1.on"), value));
                environment.getPropertySources().replace(source.getName(), new OriginTrackedMapPropertySource(source.getName(), renamed, true));
            }
        }
    }
}
