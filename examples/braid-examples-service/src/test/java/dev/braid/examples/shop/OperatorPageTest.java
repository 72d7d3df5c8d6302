package dev.braid.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Tests the live dashboard and the health endpoint with Spring Security's authentication and default CSRF protection. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = {"spring.security.user.name=ada", "spring.security.user.password=secret"})
class OperatorPageTest {

    private static final Pattern HEADER = Pattern.compile("data-headers=\"([^=]+)=([^\"]+)\"");

    @LocalServerPort
    private int port;

    @Autowired
    private FanOut fanOut;

    private final HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/actuator/" + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString("ada:secret".getBytes(StandardCharsets.US_ASCII)));
    }

    private int cancel(long run, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = request("fanoutpage/" + run).method("DELETE", BodyPublishers.noBody());
        return browser.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.discarding()).statusCode();
    }

    @Test
    void cancelling_a_run_from_the_dashboard_requires_the_csrf_token() throws Exception {
        Matcher header = HEADER.matcher(browser.send(request("fanoutpage").build(), BodyHandlers.ofString()).body());
        assertThat(header.find()).isTrue();
        String token = URLDecoder.decode(header.group(2), StandardCharsets.UTF_8);

        assertThatThrownBy(() -> fanOut.forEach(List.of("slow"), _ -> {
                    long run = FanOut.running().getFirst().id();
                    assertThat(cancel(run)).isEqualTo(403);
                    Thread.startVirtualThread(() -> {
                        try {
                            cancel(run, header.group(1), token);
                        } catch (IOException | InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    });
                    new CountDownLatch(1).await();
                }))
                .isInstanceOf(CancelledException.class)
                .hasMessageContaining("cancelled from the live dashboard");
    }

    @Test
    void the_health_endpoint_shows_the_run_count_to_authenticated_users() throws Exception {
        assertThat(browser.send(request("health").build(), BodyHandlers.ofString()).body()).contains("\"runs\":0");
    }
}
