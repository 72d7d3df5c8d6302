package dev.braid.examples.quota;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.test.VirtualTime;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the manual's snippets for a quota that changes, and for the cost of a single call. */
class QuotaSnippetsTest {

    @ParameterizedTest
    @CsvSource({"5000, 5000", "10, 10", "0, 60", "unlimited, 60", "99999999999, 60"})
    void the_limit_follows_the_response_header_unless_that_is_unusable(String header, int expected) throws Exception {
        Rate quota = Rate.slidingWindow(60, ofMinutes(1));
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            exchange.getResponseHeaders().add("X-RateLimit-Limit", header);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try (HttpClient http = HttpClient.newHttpClient()) {
            String host = InetAddress.getLoopbackAddress().getHostAddress();
            var uri = new URI("http", null, host, server.getAddress().getPort(), "/", null, null);
            HttpRequest request = HttpRequest.newBuilder(uri).build();

            HttpResponse<String> response = quota.call(() -> http.send(request, BodyHandlers.ofString()));
            response.headers().firstValue("X-RateLimit-Limit")
                    .filter(limit -> limit.matches("[1-9][0-9]{0,8}"))
                    .ifPresent(limit -> quota.resize(Integer.parseInt(limit)));
        } finally {
            server.stop(0);
        }

        assertThat(quota.limit()).isEqualTo(expected);
    }

    @Test
    void a_single_call_is_charged_its_constant_cost_with_or_without_a_policy() throws Exception {
        Rate tokens = Rate.of(1000, ofMinutes(1)).burst(3000);
        FanOut policy = FanOut.unlimited().withRetry(Retry.times(3));
        String text = "text";

        VirtualTime.run(() -> {
            String summary = tokens.weighing(_ -> 3000).call(() -> summarize(text));
            String retried = policy.withRate(tokens.weighing(_ -> 3000)).call(() -> summarize(text));
            String next = tokens.call(() -> summarize(text));

            assertThat(List.of(summary, retried, next)).containsExactly("text at PT0S", "text at PT3M", "text at PT3M0.06S");
        });
    }

    private static String summarize(String text) {
        return text + " at " + VirtualTime.elapsed();
    }
}
