package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests {@code braid.element-text}, which controls whether exceptions show a task's input element. */
class ElementTextPropertyTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(BraidAutoConfiguration.class));

    @AfterEach
    void restore() {
        System.clearProperty("braid.element-text");
    }

    @Test
    void by_default_a_failure_shows_its_element_and_no_system_property_is_set() {
        application.run(_ -> assertThat(noteOfFailure()).contains("task 0 (ada) failed"));

        assertThat(System.getProperty("braid.element-text")).isNull();
    }

    @Test
    void disabling_element_text_also_affects_policies_that_are_not_beans() {
        application.withPropertyValues("braid.element-text=false").run(_ -> assertThat(noteOfFailure()).contains("task 0 failed"));
    }

    private static String noteOfFailure() {
        Throwable thrown = catchThrowable(() -> FanOut.limit(1).forEach(List.of("ada"), _ -> {
            throw new IOException("503");
        }));
        return thrown.getSuppressed()[0].toString();
    }
}
