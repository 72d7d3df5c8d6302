package dev.braid.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.spring.NettyApplication;
import dev.braid.spring.TestServer;
import dev.braid.view.EmbeddedPage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Tests the Actuator endpoint that serves the live dashboard. */
class PageInActuatorTest {

    private static final String PAGE = "/actuator/fanoutpage";

    @Configuration(proxyBeanMethods = false)
    @Import(RunsInActuatorTest.Actuator.class)
    @ImportAutoConfiguration(BraidPageAutoConfiguration.class)
    static class Actuator {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({JmxAutoConfiguration.class, JmxEndpointAutoConfiguration.class})
    static class Jmx {}

    private static TestServer server;
    private static FanOut crawl;

    @BeforeAll
    static void start() {
        server = TestServer.start(new Actuator(), "management.endpoints.web.exposure.include=fanoutpage",
                "management.endpoint.fanoutpage.access=unrestricted", "braid.fan-out.crawl.limit=2");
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
    void the_dashboard_can_cancel_a_run_if_access_is_unrestricted() {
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
    void by_default_the_dashboard_shows_runs_but_cannot_cancel_them() throws Exception {
        try (TestServer other = TestServer.start(new Actuator(), "management.endpoints.web.exposure.include=*")) {
            other.application().getBean(FanOut.class).run(() -> {
                long run = FanOut.running().getLast().id();

                assertThat(other.send("DELETE", PAGE + "/" + run).statusCode()).isEqualTo(405); // the dashboard explains this status
                assertThat(Context.current().isCancelled()).isFalse();
            });

            assertThat(other.get(PAGE).statusCode()).isEqualTo(200);
            assertThat(other.get(PAGE + "/lines?after=0").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void by_default_the_dashboard_cannot_cancel_runs_in_WebFlux_either() throws Exception {
        try (TestServer other = TestServer.startAs(WebApplicationType.REACTIVE, List.of(NettyApplication.class), new Actuator(),
                "management.endpoints.web.exposure.include=*")) {
            assertThat(other.get(PAGE).statusCode()).isEqualTo(200);
            assertThat(other.send("DELETE", PAGE + "/" + Long.MAX_VALUE).statusCode()).isEqualTo(405);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "management.endpoints.access.max-permitted=unrestricted, false",
        "management.endpoint.fanoutpage.access=unrestricted, true",
        "management.endpoint.fanoutpage.enabled=true, true",
        "management.endpoints.access.default=unrestricted, true",
        "management.endpoints.enabled-by-default=true, true"
    })
    void the_same_properties_allow_cancellation_over_http_and_jmx(String property, boolean isAllowed) throws Exception {
        try (TestServer other = TestServer.startWith(List.of(Jmx.class), new Actuator(), property, "spring.jmx.enabled=true",
                "management.endpoints.web.exposure.include=*", "management.endpoints.jmx.exposure.include=*")) {
            var name = new ObjectName("org.springframework.boot:type=Endpoint,name=Fanoutpage");
            MBeanOperationInfo[] operations = other.application().getBean(MBeanServer.class).getMBeanInfo(name).getOperations();

            assertThat(Stream.of(operations).anyMatch(operation -> operation.getName().equals("cancel"))).isEqualTo(isAllowed);
            assertThat(other.send("DELETE", PAGE + "/" + Long.MAX_VALUE).statusCode()).isEqualTo(isAllowed ? 204 : 405);
        }
    }

    @Test
    void runs_are_not_recorded_unless_the_dashboard_endpoint_is_exposed() {
        try (TestServer other = TestServer.start(new Actuator(), "management.endpoints.web.exposure.include=health")) {
            assertThat(other.application().getBeanNamesForType(EmbeddedPage.class)).isEmpty();
        }
    }
}
