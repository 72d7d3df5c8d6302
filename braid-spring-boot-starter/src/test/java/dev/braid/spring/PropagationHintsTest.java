package dev.braid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

import io.opentelemetry.api.trace.Span;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.web.context.request.RequestContextHolder;

class PropagationHintsTest {

    @Test
    void a_native_image_finds_the_libraries_whose_state_is_propagated() {
        var hints = new RuntimeHints();

        new PropagationHints().registerHints(hints, getClass().getClassLoader());

        assertThat(hints).matches(reflection().onType(Span.class)).matches(reflection().onType(RequestContextHolder.class));
    }
}
