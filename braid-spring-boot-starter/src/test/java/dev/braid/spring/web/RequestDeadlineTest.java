package dev.braid.spring.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.spring.TestServer;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.WebAsyncTask;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** Tests how properties and headers set a request's deadline, and the response when the deadline passes. */
class RequestDeadlineTest {

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start(
                new Controller(),
                "braid.web.timeout=1h",
                "braid.web.timeout-header=X-Timeout",
                "braid.web.path-timeouts.[/export/**]=0",
                "braid.web.path-timeouts.[/export/small]=20m");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @RestController
    static class Controller {

        @GetMapping({"/remaining", "/export/all", "/export/small"})
        String remaining() {
            return text();
        }

        @GetMapping("/callable")
        Callable<String> callable() {
            return Controller::text;
        }

        @GetMapping("/task")
        WebAsyncTask<String> task() {
            return new WebAsyncTask<>(Controller::text);
        }

        @GetMapping("/body")
        StreamingResponseBody body() {
            return out -> out.write(text().getBytes(StandardCharsets.US_ASCII));
        }

        private static String text() {
            return Context.current()
                    .remaining()
                    .map(time -> time.compareTo(Duration.ofMinutes(30)) > 0 ? "long" : "short")
                    .orElse("none");
        }

        /** Submits a task to the application's executor, as an {@code @Async} method would. */
        @GetMapping("/async")
        String async() throws Exception {
            return server.application().getBean("applicationTaskExecutor", AsyncTaskExecutor.class)
                    .submit(Controller::text)
                    .get();
        }

        @GetMapping("/wait")
        List<Integer> waitForever() throws InterruptedException {
            return sleep();
        }

        @GetMapping("/wait/callable")
        Callable<List<Integer>> waitForeverLater() {
            return Controller::sleep;
        }

        private static List<Integer> sleep() throws InterruptedException {
            return FanOut.limit(2).withName("prices").map(List.of(1, 2, 3), i -> {
                new CountDownLatch(1).await();
                return i;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/remaining", "/callable", "/task", "/body"})
    void a_request_uses_the_shorter_of_the_configured_timeout_and_the_header_timeout(String path) throws Exception {
        assertThat(server.get(path).body()).isEqualTo("long");
        assertThat(server.get(path, "X-Timeout", "1200000").body()).isEqualTo("short");
        assertThat(server.get(path, "X-Timeout", "20m").body()).isEqualTo("short");
        assertThat(server.get(path, "X-Timeout", "100d").body()).isEqualTo("long");
    }

    @Test
    void the_most_specific_path_pattern_determines_the_timeout() throws Exception {
        assertThat(server.get("/export/all").body()).isEqualTo("none");
        assertThat(server.get("/export/small").body()).isEqualTo("short");
        assertThat(server.get("/export/all", "X-Timeout", "20m").body()).isEqualTo("short");
    }

    @Test
    void a_background_task_on_the_application_executor_does_not_inherit_the_request_deadline() throws Exception {
        assertThat(server.get("/async").body()).isEqualTo("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "0", "-1", "", "99999999999999999999", "PT"})
    void an_invalid_timeout_header_returns_400_with_the_header_name(String value) throws Exception {
        HttpResponse<String> response = server.get("/remaining", "X-Timeout", value);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body())
                .isEqualTo("{\"title\":\"Bad Request\",\"status\":400,"
                        + "\"detail\":\"The header X-Timeout must be a positive timeout: "
                        + "a number of milliseconds, or a duration such as 2s\"}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/wait", "/wait/callable"})
    void a_request_that_exceeds_its_deadline_returns_504(String path) throws Exception {
        HttpResponse<String> response = server.get(path, "X-Timeout", "50ms");

        assertThat(response.statusCode()).isEqualTo(504);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(response.body())
                .isEqualTo("{\"title\":\"Gateway Timeout\",\"status\":504,\"detail\":\"The request deadline was exceeded.\"}");
    }
}
