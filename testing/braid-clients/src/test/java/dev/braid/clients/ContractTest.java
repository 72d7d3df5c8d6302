package dev.braid.clients;

import static dev.braid.clients.Variant.DOCUMENTED;
import static dev.braid.clients.Variant.NAIVE;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.clients.server.Exchange;
import dev.braid.clients.server.Reply;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what docs/clients.md says about every client. The expected request counts come from results.md. */
class ContractTest {

    static Stream<Arguments> programs() {
        return Stream.of(Client.values()).flatMap(client -> Stream.of(arguments(client, NAIVE), arguments(client, DOCUMENTED)));
    }

    /** Omits the two naive programs whose exception depends on when the interrupt arrives. See {@link AwsExceptionsTest}. */
    static Stream<Arguments> programsThatReportCancellation() {
        Set<List<Object>> racy = Set.of(List.of(Client.AWS, NAIVE), List.of(Client.OKHTTP_2, NAIVE));
        return programs().filter(program -> !racy.contains(List.of(program.get())));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void P4_cancellation_stops_the_call_and_every_client_except_lettuce_aborts_the_request(
            Client client, Variant variant) throws Exception {
        try (var fixture = client.start(variant)) {
            Exchange cancelled = fixture.cancelCall();

            if (client == Client.LETTUCE) {
                cancelled.reply(Reply.LATE);
                fixture.assertCallSucceeds();
                assertThat(cancelled.isAbandoned()).isFalse();
            } else {
                cancelled.awaitAbandoned();
                assertThat(fixture.script.requests()).isOne();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("programsThatReportCancellation")
    void P2_a_cancelled_sibling_adds_no_suppressed_exception_to_the_real_failure(Client client, Variant variant) throws Exception {
        try (var fixture = client.start(variant)) {
            var failure = new IllegalStateException("the real failure");
            Callable<String> failing = () -> {
                fixture.script.awaitRequest();
                throw failure;
            };

            assertThatThrownBy(() -> fixture.program.policy().forEach(List.of(fixture.program.task(), failing), Callable::call))
                    .isSameAs(failure);

            // Check only for Exceptions, because Braid adds a plain suppressed Throwable that identifies the failed task.
            assertThat(failure.getSuppressed()).noneMatch(Exception.class::isInstance);
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void P6_a_call_stopped_by_the_deadline_counts_as_cancelled_and_is_not_retried(Client client, Variant variant) throws Exception {
        try (var fixture = client.start(variant)) {
            var clock = new ManualHost();
            FanOut policy = fixture.program.policy().withTimeout(ofHours(1)).withPartialOnDeadline();
            Callable<String> expiring = () -> {
                fixture.script.awaitRequest();
                clock.advance(ofHours(1));
                return "expired";
            };

            List<Outcome<String>> outcomes = clock.call(() -> policy.outcomes(List.of(fixture.program.task(), expiring), Callable::call));

            assertThat(outcomes.getFirst()).isInstanceOf(Outcome.Cancelled.class);
            assertThat(outcomes.getFirst().attempts()).isOne();
        }
    }

    /** Braid's clock is frozen and the server never replies, so only the client's own timer can stop the call. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            JDK_GET,  TimeoutException
            JDK_POST, TimeoutException
            GRPC,     DEADLINE_EXCEEDED
            OKHTTP_1, InterruptedIOException: timeout
            OKHTTP_2, InterruptedIOException: timeout
            APACHE,   SocketTimeoutException
            AWS,      ApiCallTimeoutException
            OPENAI,   TimeoutException|InterruptedIOException: timeout
            """)
    void P9_a_client_with_per_call_timeouts_receives_the_deadline(Client client, String timeout) throws Exception {
        try (var fixture = client.start(DOCUMENTED)) {
            FanOut policy = fixture.program.policy().withRetry(Retry.times(0)).withTimeout(ofMillis(50));

            Throwable thrown = catchThrowable(() -> new ManualHost().call(() -> policy.call(fixture.program.task()::call)));

            assertThat(thrown + ", caused by " + thrown.getCause()).containsPattern(timeout);
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void a_request_on_a_new_connection_is_retried_as_documented_if_the_connection_drops(Client client, Variant variant) throws Exception {
        assertRequests(client, variant, Reply.DROP, "New connection dropped");
    }

    @ParameterizedTest
    @MethodSource("programs")
    void a_request_on_a_reused_connection_is_retried_as_documented_if_the_connection_drops(
            Client client, Variant variant) throws Exception {
        try (var fixture = client.start(variant)) {
            fixture.assertCallSucceeds();

            assertThat(fixture.countRequests(fixture.program.policy(), Reply.DROP))
                    .isEqualTo(Page.requests(client, variant, "Reused connection dropped"));
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void error_statuses_are_retried_as_documented(Client client, Variant variant) throws Exception {
        assertRequests(client, variant, Reply.UNAVAILABLE, "503 or 429");
        assertRequests(client, variant, Reply.THROTTLED, "503 or 429");
        assertRequests(client, variant, Reply.BAD_REQUEST, "400");
    }

    @ParameterizedTest
    @CsvSource({"AWS, 12", "OPENAI, 9", "LANGCHAIN4J, 9"})
    void combining_default_sdk_retries_with_braid_retries_multiplies_the_number_of_requests(
            Client client, String requests) throws Exception {
        try (var fixture = client.start(NAIVE)) {
            FanOut policy = fixture.program.policy().withRetry(Retry.times(2).onCause(IOException.class));

            assertThat(fixture.countRequests(policy, Reply.DROP)).isEqualTo(requests);
        }
    }

    @ParameterizedTest
    @MethodSource("programs")
    void unrelated_requests_succeed_during_and_after_many_cancellations(Client client, Variant variant) throws Exception {
        try (var fixture = client.start(variant)) {
            Future<String> unrelated = fixture.startCall(Context.current());
            Exchange inFlight = fixture.script.awaitRequest();

            List<Exchange> cancelled = new ArrayList<>();
            for (int i = 0; i < 60; i++) { // exceeds the largest connection pool (50, in the AWS SDK)
                cancelled.add(fixture.cancelCall());
            }
            inFlight.reply(Reply.OK);
            cancelled.forEach(request -> request.reply(Reply.LATE));

            assertThat(unrelated.get()).isEqualTo("ok");
            fixture.assertCallSucceeds();
            assertThat(fixture.script.requests()).isEqualTo(cancelled.size() + 2);
        }
    }

    private static void assertRequests(Client client, Variant variant, Reply fault, String column) throws Exception {
        try (var fixture = client.start(variant)) {
            assertThat(fixture.countRequests(fixture.program.policy(), fault))
                    .as("requests after %s", fault)
                    .isEqualTo(Page.requests(client, variant, column));
        }
    }
}
