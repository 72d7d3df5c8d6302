package dev.braid.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.spring.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.jackson.JacksonEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.actuate.web.ServletManagementContextAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** Tests how the health and {@code fanout} endpoints report runs in progress. */
class RunsInActuatorTest {

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        BraidEndpointAutoConfiguration.class,
        BraidHealthAutoConfiguration.class,
        EndpointAutoConfiguration.class,
        WebEndpointAutoConfiguration.class,
        JacksonEndpointAutoConfiguration.class,
        ManagementContextAutoConfiguration.class,
        ServletManagementContextAutoConfiguration.class,
        HealthEndpointAutoConfiguration.class,
        HealthContributorRegistryAutoConfiguration.class
    })
    static class Actuator {}

    private static final CountDownLatch END = new CountDownLatch(1);

    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start(
                new Actuator(), "management.endpoints.web.exposure.include=fanout,health", "management.endpoint.health.show-details=always");
        CountDownLatch running = new CountDownLatch(1);
        Thread.ofVirtual().start(() -> {
            try {
                FanOut.limit(1).withName("orders").forEach(List.of(1, 2, 3), _ -> {
                    running.countDown();
                    END.await();
                });
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        running.await();
    }

    @AfterAll
    static void stop() {
        END.countDown();
        server.close();
    }

    @Test
    void the_health_endpoint_reports_run_and_task_counts() throws Exception {
        assertThat(server.get("/actuator/health").body())
                .contains("\"fanOut\":{\"details\":{\"runs\":1,\"runningTasks\":1},\"status\":\"UP\"}");
    }

    @Test
    void the_endpoint_shows_the_runs_with_their_tasks() throws Exception {
        String runs = server.get("/actuator/fanout").body();
        assertThat(runs.replaceAll("(id|Millis|thread)\":\\d+", "$1\":0").replaceAll("\"at [^]]*RunsInActuatorTest[^]]*\"", ""))
                .isEqualTo("{\"runs\":[{\"id\":0,\"name\":\"orders\",\"form\":\"forEach\",\"limit\":1,\"ageMillis\":0,"
                        + "\"succeeded\":0,\"failed\":0,\"cancelled\":0,\"waiting\":2,\"tasks\":["
                        + "{\"name\":\"orders/0\",\"ageMillis\":0,\"cancelled\":false,\"thread\":0,\"stack\":[]}]}]}");
    }

    @Test
    void the_endpoint_can_show_runs_as_plain_text() throws Exception {
        String runs = server.get("/actuator/fanout", "Accept", "text/plain").body();
        assertThat(runs).startsWith("orders: forEach, limit 1, ").contains("orders/0");
    }

    @Test
    void the_endpoint_shows_what_a_task_is_waiting_for() throws Exception {
        Permits database = Permits.of(1).withName("database");

        String runs = FanOut.unlimited().withPermits(database).firstSuccess(List.of(1, 2), _ -> {
            while (!FanOut.running().toString().contains("waiting for database permits")) {
                Context.sleep(Duration.ofMillis(1));
            }
            return server.get("/actuator/fanout").body();
        });

        assertThat(runs).containsOnlyOnce("\"waitingFor\":\"waiting for database permits (1 in use, 1 waiting)\"");
    }
}
