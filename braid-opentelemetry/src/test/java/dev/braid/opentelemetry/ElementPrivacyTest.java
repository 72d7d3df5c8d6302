package dev.braid.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.FanOut;
import dev.braid.TaskTimeoutException;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A task's element reaches neither stack traces nor exported spans, unless the policy names its tasks. */
class ElementPrivacyTest {

    @RegisterExtension
    static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

    private final FanOut policy = FanOut.limit(2).withName("send").withObserver(Tracing.of(TELEMETRY.getOpenTelemetry()));

    /** Elements, each with the part that must stay private. */
    static Stream<Arguments> sensitiveElements() {
        return Stream.of(
                arguments("Winter2031?", "Winter2031"),
                arguments("grace:c0rrect-h0rse", "c0rrect-h0rse"),
                arguments(UUID.fromString("9d41c7e2-5b3a-4f60-8e17-2a6b0c9d4e5f"), "9d41c7e2-5b3a"),
                arguments("7A0E4C9B1D3F5286B4D6F8091A2B3C4E", "7A0E4C9B1D3F"),
                arguments("grace.hopper@example.com", "grace.hopper"),
                arguments("5555 5555 5555 4444", "5555 4444"),
                arguments(5555555555554444L, "5555555555554444"),
                arguments("GB82WEST12345698765432", "WEST12345698"),
                arguments("Grace Hopper,1976-12-09,219-09-9999,asthma", "219-09-9999"),
                arguments(URI.create("https://shop.example/reset?token=2c26b46b68ffc68ff99b453c"), "2c26b46b68ff"),
                arguments(URI.create("https://shop.example/reset/2c26b46b68ffc68ff99b453c1d304134"), "2c26b46b68ff"),
                arguments("0cc175b9c0f1b6a831c399e269772661", "0cc175b9c0f1"),
                arguments("key_made_up_7hQ2mXw9LpR4tYb6", "7hQ2mXw9LpR4"),
                arguments("eyJhbGciOiJub25lIn0.eyJzdWIiOiJncmFjZSJ9.bWFkZS11cA", "eyJzdWIiOiJncmFjZSJ9"),
                arguments("jdbc:postgresql://db.example/shop?user=grace&password=madeUp", "madeUp"));
    }

    @ParameterizedTest
    @MethodSource("sensitiveElements")
    void a_failed_task_is_identified_only_by_its_index(Object element, String secret) {
        Throwable thrown = catchThrowable(() -> policy.forEach(List.of(element), _ -> {
            throw new IOException("refused");
        }));

        assertThat(stackTrace(thrown)).contains("send: task 0 failed").doesNotContain(secret);
        assertThat(exportedSpans()).contains("refused").doesNotContain(secret);
    }

    @ParameterizedTest
    @MethodSource("sensitiveElements")
    void a_task_that_times_out_is_identified_only_by_its_index(Object element, String secret) {
        Throwable thrown = timeOut(policy, element);

        assertThat(thrown).isInstanceOf(TaskTimeoutException.class);
        assertThat(stackTrace(thrown)).contains("task send/0 exceeded").doesNotContain(secret);
        assertThat(exportedSpans()).contains("task send/0 exceeded").doesNotContain(secret);
    }

    @Test
    void a_name_from_withTaskNames_is_exported() {
        Throwable thrown = timeOut(policy.withTaskNames(order -> order), "order-7");

        assertThat(stackTrace(thrown)).contains("task send/0 (order-7) exceeded");
        assertThat(exportedSpans()).contains("task send/0 (order-7) exceeded");
    }

    private static Throwable timeOut(FanOut policy, Object element) {
        FanOut impatient = policy.withTaskTimeout(Duration.ofMillis(1));
        return catchThrowable(() -> impatient.forEach(List.of(element), _ -> new CountDownLatch(1).await()));
    }

    private static String exportedSpans() {
        return TELEMETRY.getSpans().stream()
                .flatMap(span -> Stream.concat(
                        Stream.of(span.getName(), span.getAttributes(), span.getStatus().getDescription()),
                        span.getEvents().stream().map(event -> event.getAttributes())))
                .toList()
                .toString();
    }

    private static String stackTrace(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
