package dev.braid.cli.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.otlp.DeliveryCounter.FlushResult;
import io.opentelemetry.sdk.common.CompletableResultCode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the message that reports undelivered spans. */
class DeliveryCounterTest {

    private final DeliveryCounter spans = new DeliveryCounter("spans", 5);

    @Test
    void there_is_no_message_if_all_spans_were_delivered() {
        spans.countCreated();
        spans.countExport(1, CompletableResultCode.ofSuccess());

        assertThat(spans.describeLoss(FlushResult.INTERRUPTED)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"COMPLETE, the queue was full", "TIMED_OUT, timed out after 5 s", "INTERRUPTED, interrupted"})
    void the_message_gives_the_flush_result_if_no_export_failed(FlushResult flush, String why) {
        createTwoAndExportOne(CompletableResultCode.ofSuccess());

        assertThat(spans.describeLoss(flush)).contains("1 of 2 spans were not delivered to http://x/v1/traces: " + why);
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new IOException(new ConnectException()), "could not connect"),
                Arguments.of(new HttpTimeoutException("request timed out"), "no response"),
                Arguments.of(new IOException(new SSLHandshakeException("PKIX path building failed")), "PKIX path building failed"),
                Arguments.of(new IOException("odd"), "java.io.IOException: odd"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void the_message_explains_why_an_export_failed(Throwable failure, String why) {
        createTwoAndExportOne(CompletableResultCode.ofExceptionalFailure(failure));

        assertThat(spans.describeLoss(FlushResult.COMPLETE)).contains("2 of 2 spans were not delivered to http://x/v1/traces: " + why);
    }

    @Test
    void a_failure_without_a_reason_is_not_mistaken_for_a_full_queue() {
        createTwoAndExportOne(CompletableResultCode.ofFailure());

        assertThat(spans.describeLoss(FlushResult.COMPLETE).orElseThrow()).endsWith(": unknown error");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://me:hunter2@x/v1/traces | http://***@x/v1/traces: timed out after 5 s
            https://hunter2@x:4318/t      | https://***@x:4318/t: timed out after 5 s
            http://x:43170/v1/traces      | http://x:43170/v1/traces: timed out after 5 s
            http://x:4317/v1/traces       | http://x:4317/v1/traces: timed out after 5 s; gRPC is not supported, so use the HTTP port in \
            the endpoint, usually 4318
            """)
    void the_message_hides_credentials_and_points_out_the_gRPC_port(String endpoint, String message) {
        spans.setEndpoint(endpoint);
        spans.countCreated();

        assertThat(spans.describeLoss(FlushResult.TIMED_OUT)).contains("1 of 1 spans were not delivered to " + message);
    }

    @Test
    void a_receiver_that_accepts_HTTP_on_the_gRPC_port_causes_no_advice() {
        createTwoAndExportOne(CompletableResultCode.ofSuccess());
        spans.setEndpoint("http://x:4317/v1/traces");

        assertThat(spans.describeLoss(FlushResult.COMPLETE).orElseThrow()).endsWith(": the queue was full");
    }

    @Test
    void an_HTTP_error_on_the_gRPC_port_causes_no_advice() {
        createTwoAndExportOne(CompletableResultCode.ofFailure());
        spans.setEndpoint("http://x:4317/v1/traces");
        spans.setLoggedReason("Server responded with HTTP status code 401.");

        assertThat(spans.describeLoss(FlushResult.COMPLETE).orElseThrow()).endsWith(" 401.");
    }

    private void createTwoAndExportOne(CompletableResultCode result) {
        spans.setEndpoint("http://x/v1/traces");
        spans.countCreated();
        spans.countCreated();
        spans.countExport(1, result);
    }
}
