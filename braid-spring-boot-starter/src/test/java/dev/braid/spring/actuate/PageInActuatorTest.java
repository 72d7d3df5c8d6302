package dev.braid.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.spring.TestServer;
import dev.braid.view.EmbeddedPage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Tests the Actuator endpoint that serves the live dashboard. */
class PageInActuatorTest {

    private static final String PAGE = "/actuator/fanoutpage";

    @Configuration(proxyBeanMethods = false)
    @Import(RunsInActuatorTest.Actuator.class)
    @ImportAutoConfiguration(BraidPageAutoConfiguration.class)
    static class Actuator {}

    private static TestServer server;
    private static FanOut crawl;

    @BeforeAll
    static void start() {
        server = TestServer.start(new Actuator(), "management.endpoints.web.exposure.include=fanoutpage", "braid.fan-out.crawl.limit=2");
        crawl = server.application().getBean("crawl", FanOut.class);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String linesAfter(String number) throws Exception {
        return server.get(PAGE + "/lines?after=" + number).body();
    }

    private static String find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().map(found -> found.group(1)).orElseThrow();
    }

    @Test
    void polling_returns_the_events_since_the_previous_poll() throws Exception {
        assertThat(server.get(PAGE).body()).contains("<html data-live=\"polled\"");
        String before = find("\\{\"next\":(\\d+)}", linesAfter("0"));

        crawl.map(List.of("a", "b"), String::length);

        assertThat(linesAfter(before)).contains("\"name\":\"crawl\"", "\"succeeded\":2").doesNotContain("\"braid\":");
        assertThat(server.get(PAGE + "/other?after=0").statusCode()).isEqualTo(404);
    }

    @Test
    void the_dashboard_can_cancel_a_run() {
        assertThatThrownBy(() -> crawl.forEach(List.of("slow"), _ -> {
                    String begun = "\"run\":(\\d+),\"began\":\\d+,\"name\":\"crawl\",\"limit\":2,\"tasks\":1}";
                    String lines = linesAfter("0");
                    while (!Pattern.compile(begun).matcher(lines).find()) { // poll until the run appears on the dashboard
                        lines = linesAfter("0");
                    }
                    String run = find(begun, lines);
                    Thread.startVirtualThread(() -> delete(PAGE + "/" + run));
                    new CountDownLatch(1).await();
                }))
                .isInstanceOf(CancelledException.class)
                .hasMessageContaining("cancelled from the live dashboard");
    }

    private static void delete(String path) {
        try {
            server.send("DELETE", path);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void runs_are_not_recorded_unless_the_dashboard_endpoint_is_exposed() {
        try (TestServer other = TestServer.start(new Actuator(), "management.endpoints.web.exposure.include=health")) {
            assertThat(other.application().getBeanNamesForType(EmbeddedPage.class)).isEmpty();
        }
    }
}
