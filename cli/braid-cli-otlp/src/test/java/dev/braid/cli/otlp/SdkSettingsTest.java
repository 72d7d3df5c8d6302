package dev.braid.cli.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the command handles {@code OTEL_} variables that were set for another program, such as a service's Java agent. */
class SdkSettingsTest {

    private final List<String> messages = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "OTEL_METRICS_EXPORTER=prometheus                 | otel.metrics.exporter  | none",
        "OTEL_METRICS_EXPORTER=otlp                       | otel.metrics.exporter  | none",
        "OTEL_METRICS_EXPORTER=console,otlp               | otel.metrics.exporter  | none",
        "OTEL_TRACES_EXPORTER=console,otlp                | otel.traces.exporter   | otlp",
        "OTEL_TRACES_EXPORTER=otlp_proto_http             | otel.traces.exporter   | otlp",
        "OTEL_LOGS_EXPORTER=console                       | otel.logs.exporter     | none",
        "OTEL_LOGS_EXPORTER=logging,otlp                  | otel.logs.exporter     | otlp",
        "OTEL_PROPAGATORS=xray,tracecontext,baggage       | otel.propagators       | tracecontext,baggage",
        "OTEL_EXPORTER_OTLP_PROTOCOL=http/json            | otel.exporter.otlp.traces.protocol | http/protobuf",
        "OTEL_EXPORTER_OTLP_PROTOCOL=http/json            | otel.exporter.otlp.logs.protocol   | http/protobuf",
        "OTEL_EXPORTER_OTLP_METRICS_PROTOCOL=grpc         | otel.metrics.exporter  | none",
    })
    void unneeded_settings_are_ignored(String variable, String setting, String value) {
        assertThat(changes(variable)).containsEntry(setting, value);
        assertThat(messages).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "OTEL_PROPAGATORS=xray              | otel.propagators    | tracecontext          | not supported; tracecontext is used instead",
        "OTEL_PROPAGATORS=baggage,xray      | otel.propagators    | baggage,tracecontext  | not supported; tracecontext is used instead",
        "OTEL_TRACES_SAMPLER=jaeger_remote  | otel.traces.sampler | parentbased_always_on | not supported; parentbased_always_on is used instead",
        "OTEL_EXPORTER_OTLP_LOGS_PROTOCOL=grpc | otel.logs.exporter | none | only the http/protobuf protocol is supported; set"
                + " OTEL_EXPORTER_OTLP_LOGS_PROTOCOL=http/protobuf, and use the HTTP port in the endpoint, usually 4318;"
                + " until then, failures are sent as span events instead of log records",
    })
    void an_unsupported_setting_causes_a_warning_and_a_fallback(String variable, String setting, String value, String message) {
        assertThat(changes(variable)).containsEntry(setting, value);
        assertThat(messages).containsExactly(variable + ": " + message);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "OTEL_PROPAGATORS=b3", "OTEL_PROPAGATORS=b3multi,jaeger,ottrace,baggage", "OTEL_PROPAGATORS=none", "OTEL_TRACES_SAMPLER=always_off",
        "OTEL_TRACES_SAMPLER=parentbased_traceidratio", "OTEL_SERVICE_NAME=x",
    })
    void supported_settings_are_kept(String variable) {
        assertThat(changes(variable)).doesNotContainKeys("otel.propagators", "otel.traces.sampler", "otel.service.name");
        assertThat(messages).isEmpty();
    }

    @Test
    void an_unsupported_trace_exporter_is_an_error() {
        assertThatThrownBy(() -> changes("OTEL_TRACES_EXPORTER=zipkin"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage("OTEL_TRACES_EXPORTER=zipkin: only the otlp exporter is supported; set OTEL_TRACES_EXPORTER=otlp");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTEL_EXPORTER_OTLP_ENDPOINT        | http://otel_collector:4318      | http://otel_collector:4318
            OTEL_EXPORTER_OTLP_TRACES_ENDPOINT | https://me:hunter2@a_b.test/t   | https://***@a_b.test/t
            OTEL_EXPORTER_OTLP_LOGS_ENDPOINT   | http://otel_collector/v1/logs   | http://otel_collector/v1/logs
            """)
    void a_host_name_with_an_underscore_is_rejected_with_advice_that_the_user_can_follow(String variable, String url, String shown) {
        assertThatThrownBy(() -> changes(variable + "=" + url)).hasMessage(variable + "=" + shown
                + ": a host name with an underscore is not supported; use the IP address, or an alias without an underscore");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "http://me:hun/ter2@x:1", "http://me:hun ter2@x:1", "http://me:hun@ter2@x:1", "http://me:hun#ter2@x:1", "http://me:1?hunter2@x:1",
        "http://me:hun_ter2@x:1?", "ftp://me:hunter2@x:1", "me:hunter2@x:1",
    })
    void an_invalid_endpoint_is_rejected_without_its_password(String url) {
        assertThatThrownBy(() -> changes("OTEL_EXPORTER_OTLP_ENDPOINT=" + url))
                .hasMessageMatching("OTEL_EXPORTER_OTLP_ENDPOINT=(\\w+://)?\\*\\*\\*@x:1\\??: not a valid endpoint; use a URL such as .*");
    }

    @ParameterizedTest
    @ValueSource(strings = {" HTTP://x:1/ ", "https://m_e:p_w@x/a_b", "http://[::1]:4318", "http://x/ü"})
    void unusual_but_valid_endpoints_are_accepted(String url) {
        assertThat(changes("OTEL_EXPORTER_OTLP_ENDPOINT=" + url)).containsEntry("otel.traces.exporter", "otlp");
    }

    private Map<String, @Nullable String> changes(String variable) {
        String[] parts = variable.split("=", 2);
        Map<String, String> settings = new HashMap<>(SdkSettings.DEFAULTS);
        settings.put(parts[0].toLowerCase(Locale.ROOT).replace('_', '.'), parts[1]);
        return SdkSettings.changes(DefaultConfigProperties.createFromMap(settings), Map.of(parts[0], parts[1]), messages::add);
    }
}
