package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;

/** Tests {@code braid.element-text}, which controls whether exceptions show a task's input element. */
class ElementTextPropertyTest {

    private static final FanOut PLAIN = FanOut.limit(1);
    private static final FanOut NAMED = PLAIN.withTaskNames(user -> user);

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class));

    @AfterEach
    void restore() {
        System.clearProperty("braid.element-text");
    }

    @Test
    void by_default_a_failure_shows_only_names_and_no_system_property_is_set() {
        application.run(_ -> {
            assertThat(noteOfFailure(PLAIN)).contains("task 0 failed");
            assertThat(noteOfFailure(NAMED)).contains("task 0 (ada) failed");
        });

        assertThat(System.getProperty("braid.element-text")).isNull();
    }

    @Test
    void enabling_element_text_also_affects_policies_that_are_not_beans() {
        application.withPropertyValues("braid.element-text=true")
                .run(_ -> assertThat(noteOfFailure(PLAIN)).contains("task 0 (ada) failed"));
    }

    @Test
    void disabling_element_text_also_hides_names() {
        application.withPropertyValues("braid.element-text=false").run(_ -> assertThat(noteOfFailure(NAMED)).contains("task 0 failed"));
    }

    @Test
    void true_does_not_override_a_system_property_that_is_false() {
        System.setProperty("braid.element-text", "false");

        application.withPropertyValues("braid.element-text=true").run(_ -> assertThat(noteOfFailure(NAMED)).contains("task 0 failed"));
    }

    @Test
    void a_system_property_that_is_true_stays_in_effect() {
        System.setProperty("braid.element-text", "true");

        application.run(_ -> assertThat(noteOfFailure(PLAIN)).contains("task 0 (ada) failed"));
    }

    @Test
    void a_later_application_does_not_inherit_true() {
        application.withPropertyValues("braid.element-text=true").run(_ -> {});

        application.run(_ -> assertThat(noteOfFailure(PLAIN)).contains("task 0 failed"));
    }

    @Test
    void true_does_not_override_false_in_the_configuration_file_of_a_later_application() {
        var file = new MapPropertySource("application.properties", Map.of("braid.element-text", "false"));
        application.withPropertyValues("braid.element-text=true").run(_ -> {});

        application.withInitializer(context -> context.getEnvironment().getPropertySources().addLast(file))
                .run(_ -> assertThat(noteOfFailure(NAMED)).contains("task 0 failed"));
    }

    private static String noteOfFailure(FanOut policy) {
        Throwable thrown = catchThrowable(() -> policy.forEach(List.of("ada"), _ -> {
            throw new IOException("503");
        }));
        return thrown.getSuppressed()[0].toString();
    }
}
