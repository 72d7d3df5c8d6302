package dev.braid.spring.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing of timeout headers. */
class TimeoutHeaderTest {

    @ParameterizedTest
    @CsvSource({
        "x-envoy-expected-rq-timeout-ms, 1500, PT1.5S",
        "X-Timeout, 2s, PT2S",
        "X-Timeout, 3m, PT3M",
        "X-Timeout, PT2.5S, PT2.5S",
        "grpc-timeout, 3m, PT0.003S",
        "Grpc-Timeout, 3M, PT3M",
        "grpc-timeout, 99999999H, PT99999999H",
    })
    void each_supported_timeout_format_is_parsed(String header, String value, Duration timeout) throws Exception {
        assertThat(TimeoutHeader.parse(header, value)).isEqualTo(timeout);
    }

    @ParameterizedTest
    @CsvSource({"grpc-timeout, 3", "grpc-timeout, 123456789S", "grpc-timeout, 0S", "X-Timeout, 3 days", "X-Timeout, 1e3", "X-Timeout, PT0S"})
    void an_invalid_timeout_is_rejected_with_the_header_name_in_the_message(String header, String value) {
        assertThatThrownBy(() -> TimeoutHeader.parse(header, value))
                .isInstanceOf(TimeoutHeaderException.class)
                .hasMessageStartingWith("The header " + header + " must be a positive timeout: ");
    }
}
