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

/** The live page in an application that Spring Security protects as it does by default. */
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
    void the_page_cancels_a_run_with_its_token_and_no_one_does_without() throws Exception {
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
    void the_health_has_the_number_of_runs_for_operators() throws Exception {
        assertThat(browser.send(request("health").build(), BodyHandlers.ofString()).body()).contains("\"runs\":0");
    }
}
