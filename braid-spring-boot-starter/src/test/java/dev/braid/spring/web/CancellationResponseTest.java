package dev.braid.spring.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.TaskTimeoutException;
import dev.braid.spring.TestServer;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorViewResolver;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Tests the responses to Spring MVC requests that fail with one of Braid's exceptions. */
@ExtendWith(OutputCaptureExtension.class)
class CancellationResponseTest {

    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final Controller CONTROLLER = new Controller();

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start(
                CONTROLLER,
                "braid.web.errors.cancelled=599",
                "braid.web.timeout-header=timeout",
                "spring.web.error.include-message=always",
                "spring.web.error.include-stacktrace=always");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static class OwnException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OwnException(Throwable cause) {
            super(cause);
        }
    }

    @RestController
    static class Controller implements WebMvcConfigurer, HandlerInterceptor, ErrorViewResolver {

        private final List<Context> dispatches = new CopyOnWriteArrayList<>();

        @GetMapping("/cancelled")
        void cancelled() {
            throw new CancelledException("the secret name of a task");
        }

        @GetMapping("/wrapped")
        void wrapped() {
            throw new IllegalStateException("secret", new CancelledException("the secret name of a task"));
        }

        @GetMapping("/deadline")
        void deadline(HttpServletResponse response) throws Exception {
            response.getWriter().write("not yet sent");
            Context.current().withTimeout(Duration.ofNanos(1)).run(() -> Context.sleep(Duration.ofHours(1)));
        }

        @GetMapping("/task-timeout")
        void taskTimeout() throws Exception {
            FanOut.unlimited().withName("secret").withTaskTimeout(Duration.ofMillis(1)).run(() -> Context.sleep(Duration.ofHours(1)));
        }

        @GetMapping("/own-task-timeout")
        void ownTaskTimeout() {
            throw new OwnException(new TaskTimeoutException("secret", Duration.ofSeconds(1)));
        }

        @GetMapping("/explicit-task-timeout")
        void explicitTaskTimeout() {
            throw new ResponseStatusException(HttpStatus.CONFLICT, "busy", new TaskTimeoutException("secret", Duration.ofSeconds(1)));
        }

        @GetMapping("/download")
        void download(HttpServletResponse response) {
            response.setContentLength(5);
            throw new CancelledException("cancelled");
        }

        @GetMapping("/full")
        void full() throws Exception {
            FanOut.unlimited()
                    .withPermits(Permits.of(1).withName("secret").withMaxWaiting(0))
                    .forEach(List.of(1, 2), _ -> Context.sleep(Duration.ofHours(1)));
        }

        @GetMapping("/own")
        void own() {
            throw new OwnException(new CancelledException("cancelled"));
        }

        @ExceptionHandler(OwnException.class)
        String handle() {
            return "handled by the application";
        }

        @GetMapping("/begun")
        void begun(HttpServletResponse response) throws IOException {
            response.getOutputStream().write('a');
            response.flushBuffer();
            throw new CancelledException("cancelled");
        }

        @GetMapping("/later")
        Callable<String> later() {
            return () -> "later";
        }

        @GetMapping("/failed")
        void failed(HttpServletResponse response) throws IOException {
            response.sendError(500);
        }

        @GetMapping("/slow")
        Callable<String> slow() {
            return () -> FanOut.unlimited().withName("secret").call(() -> {
                Context.sleep(Duration.ofHours(1));
                return "too late";
            });
        }

        /** Renders an error page that shows the entire model. The page uses a task, to verify that error pages can start runs. */
        @Override
        public ModelAndView resolveErrorView(HttpServletRequest request, HttpStatus status, Map<String, Object> model) {
            return new ModelAndView((_, _, response) ->
                    response.getWriter().write(FanOut.unlimited().call(() -> "<h1>Sorry</h1>" + model)));
        }

        @Override
        public void addInterceptors(InterceptorRegistry registry) {
            registry.addInterceptor(this);
        }

        @Override
        public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
            dispatches.add(Context.current());
            return true;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/cancelled, 599, The request was cancelled.",
        "/wrapped, 599, The request was cancelled.",
        "/download, 599, The request was cancelled.",
        "/full, 503, The service is overloaded.",
        "/deadline, 504, The request deadline was exceeded.",
        "/task-timeout, 504, The request timed out."
    })
    void each_exception_maps_to_a_status_and_a_generic_message(String path, int status, String detail, CapturedOutput output)
            throws Exception {
        HttpResponse<String> response = server.get(path);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).get().asString().startsWith("application/problem+json");
        assertThat(response.body()).startsWith("{").contains("\"detail\":\"" + detail + "\"").doesNotContain("secret");
        assertThat(output).contains("GET " + path + ": dev.braid.");
    }

    @Test
    void the_application_can_choose_the_response_to_a_task_timeout() throws Exception {
        assertThat(server.get("/own-task-timeout").body()).isEqualTo("handled by the application");
        assertThat(server.get("/explicit-task-timeout").statusCode()).isEqualTo(409);
    }

    @ParameterizedTest
    @CsvSource({
        "/wrapped, 1h, 599, The request was cancelled.",
        "/full, 1h, 503, The service is overloaded.",
        "/deadline, 1h, 504, The request deadline was exceeded.",
        "/task-timeout, 1h, 504, The request timed out.",
        "/slow, 1ns, 504, The request deadline was exceeded.",
        "/later, secret, 400, The header timeout must be"
    })
    void a_browser_gets_the_error_page_without_task_names(String path, String timeout, int status, String message) throws Exception {
        HttpResponse<String> response = server.get(path, "Accept", BROWSER, "timeout", timeout);

        assertThat(response.body()).startsWith("<h1>Sorry</h1>").contains(message, "status=" + status).doesNotContain("secret");
        assertThat(response.statusCode()).isEqualTo(status == 599 ? 500 : status); // Boot's error controller replaces an unknown status
    }

    @ParameterizedTest
    @ValueSource(strings = {"*/*", "application/xml", "application/json, text/html", "text/html;q=0.5, */*", "text/html;q=0", "nonsense"})
    void a_client_that_does_not_prefer_html_gets_problem_details(String accept) throws Exception {
        assertThat(server.get("/deadline", "Accept", accept).body()).contains("\"status\":504,\"detail\"");
        assertThat(server.get("/later", "Accept", accept, "timeout", "soon").body()).contains("\"status\":400,\"detail\"");
    }

    @Test
    void an_application_exception_handler_takes_precedence() throws Exception {
        assertThat(server.get("/own").body()).isEqualTo("handled by the application");
    }

    @Test
    void a_committed_response_is_aborted() {
        assertThatThrownBy(() -> server.get("/begun")).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"/later", "/failed"})
    void async_and_error_dispatches_reuse_the_request_context(String path) throws Exception {
        CONTROLLER.dispatches.clear();
        server.get(path);
        assertThat(CONTROLLER.dispatches).hasSize(2).allMatch(context -> context == CONTROLLER.dispatches.getFirst());
    }
}
