package dev.braid.spring.web;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.fixtures.jvm.ChildJvm;
import dev.braid.pipeline.Pipeline;
import dev.braid.spring.NettyApplication;
import dev.braid.spring.TestServer;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration;
import org.springframework.boot.webflux.error.ErrorWebExceptionHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Tests the responses to WebFlux requests that fail with one of Braid's exceptions. */
@ExtendWith(OutputCaptureExtension.class)
class WebFluxErrorsTest {

    private static final String BROWSER = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";
    private static final FanOut OVERDUE = FanOut.limit(2).withName("secret").withTimeout(Duration.ofNanos(1));

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = serve(new Controller(), "spring.web.error.include-message=always", "spring.web.error.include-stacktrace=always");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static TestServer serve(Controller controller, String... properties) {
        return TestServer.startAs(WebApplicationType.REACTIVE, List.of(Application.class), controller, properties);
    }

    private static int untilCancelled() throws InterruptedException {
        Context.sleep(Duration.ofHours(1));
        return 0;
    }

    static class Application extends NettyApplication {

        @Bean
        RouterFunction<ServerResponse> routes(Controller controller) {
            return RouterFunctions.route()
                    .GET("/functional", _ -> ServerResponse.ok().contentLength(1).body(controller.deadline(), Integer.class))
                    .build();
        }
    }

    @ResponseStatus(HttpStatus.CONFLICT)
    static class AnnotatedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        AnnotatedException(Throwable cause) {
            super(cause);
        }
    }

    @RestController
    static class Controller {

        @GetMapping("/deadline")
        Mono<Integer> deadline() {
            return Mono.fromCallable(() -> OVERDUE.call(() -> untilCancelled())).subscribeOn(Schedulers.boundedElastic());
        }

        @GetMapping("/task-timeout")
        Mono<Integer> taskTimeout() {
            FanOut policy = FanOut.unlimited().withName("secret").withTaskTimeout(Duration.ofMillis(1));
            return Mono.fromCallable(() -> policy.call(() -> untilCancelled())).subscribeOn(Schedulers.boundedElastic());
        }

        @GetMapping("/own-task-timeout")
        Mono<Integer> ownTaskTimeout() {
            return taskTimeout().onErrorMap(UnsupportedOperationException::new);
        }

        @GetMapping("/explicit-task-timeout")
        Mono<Integer> explicitTaskTimeout() {
            return taskTimeout().onErrorMap(e -> new ResponseStatusException(HttpStatus.CONFLICT, "busy", e));
        }

        @GetMapping("/full")
        Mono<List<Integer>> full() {
            FanOut policy = FanOut.unlimited().withPermits(Permits.of(1).withName("secret").withMaxWaiting(0));
            return Mono.fromCallable(() -> policy.map(List.of(1, 2), _ -> untilCancelled())).subscribeOn(Schedulers.boundedElastic());
        }

        @GetMapping("/published")
        Flux<Integer> published() {
            return JdkFlowAdapter.flowPublisherToFlux(Pipeline.of(1, 2).parallel(OVERDUE, _ -> untilCancelled()).publisher());
        }

        @GetMapping("/cancelled")
        void cancelled() {
            throw new CancelledException("secret");
        }

        @GetMapping("/wrapped")
        Mono<Integer> wrapped() {
            return deadline().onErrorMap(IllegalStateException::new);
        }

        @GetMapping("/explicit")
        Mono<Integer> explicit() {
            return deadline().onErrorMap(e -> new ResponseStatusException(HttpStatus.CONFLICT, "busy", e));
        }

        @GetMapping("/explicit-wrapped")
        Mono<Integer> explicitWrapped() {
            return explicit().onErrorMap(IllegalStateException::new);
        }

        @GetMapping("/annotated")
        Mono<Integer> annotated() {
            return deadline().onErrorMap(AnnotatedException::new);
        }

        @GetMapping("/own")
        Mono<Integer> own() {
            return deadline().onErrorMap(UnsupportedOperationException::new);
        }

        @ExceptionHandler(UnsupportedOperationException.class)
        String handleOwn() {
            return "handled by the application";
        }

        @GetMapping("/committed")
        Flux<String> committed() {
            return Flux.just("first").concatWith(deadline().map(String::valueOf));
        }

        @GetMapping("/other")
        void other() {
            throw new IllegalStateException("disk on fire");
        }
    }

    /** Handles {@link CancelledException} and propagates other exceptions. It declares no order, so it has the lowest precedence. */
    static class OwnHandler extends Controller implements WebExceptionHandler {

        @Override
        public Mono<Void> handle(ServerWebExchange exchange, Throwable thrown) {
            if (thrown.getClass() != CancelledException.class) {
                return Mono.error(thrown);
            }
            ServerHttpResponse response = exchange.getResponse();
            response.setStatusCode(HttpStatus.GONE);
            return response.setComplete();
        }
    }

    /** Uses the highest order value that still runs before Spring Boot's default handler. */
    @Order(-1)
    static class OrderedHandler extends OwnHandler {}

    static class OwnErrorHandler extends OwnHandler implements ErrorWebExceptionHandler {}

    @ParameterizedTest
    @CsvSource({
        "/deadline, 504, The request deadline was exceeded.",
        "/wrapped, 504, The request deadline was exceeded.",
        "/functional, 504, The request deadline was exceeded.",
        "/published, 504, The request deadline was exceeded.",
        "/task-timeout, 504, The request timed out.",
        "/full, 503, The service is overloaded.",
        "/cancelled, 503, The request was cancelled."
    })
    void api_clients_get_problem_details_and_browsers_get_the_error_page(String path, int status, String detail) throws Exception {
        HttpResponse<String> problem = server.get(path);
        HttpResponse<String> page = server.get(path, "Accept", BROWSER);

        assertThat(List.of(problem.statusCode(), page.statusCode())).containsOnly(status);
        assertThat(problem.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(problem.body()).endsWith("\"status\":" + status + ",\"detail\":\"" + detail + "\"}").doesNotContain("secret");
        assertThat(page.body()).contains("Whitelabel Error Page", detail).doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/event-stream", "application/json, text/html", "text/html;q=0.5, */*", "nonsense"})
    void a_client_that_does_not_prefer_html_gets_problem_details(String accept) throws Exception {
        assertThat(server.get("/cancelled", "Accept", accept).body()).contains("\"status\":503,\"detail\"");
    }

    @Test
    void the_exception_message_is_logged(CapturedOutput output) throws Exception {
        server.get("/cancelled");

        assertThat(output).contains("GET /cancelled: dev.braid.CancelledException: secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/explicit", "/explicit-wrapped", "/annotated", "/explicit-task-timeout"})
    void an_explicit_status_is_kept(String path) throws Exception {
        assertThat(server.get(path).statusCode()).isEqualTo(409);
    }

    @Test
    void an_exception_handler_method_takes_precedence() throws Exception {
        assertThat(server.get("/own").body()).isEqualTo("handled by the application");
        assertThat(server.get("/own-task-timeout").body()).isEqualTo("handled by the application");
    }

    @Test
    void a_WebExceptionHandler_takes_precedence_if_it_is_ordered_before_the_default_handler() throws Exception {
        assertComesFirst(new OrderedHandler());
    }

    @Test
    void a_replacement_for_the_default_handler_takes_precedence_even_if_it_is_unordered() throws Exception {
        assertComesFirst(new OwnErrorHandler());
    }

    @Test
    void any_WebExceptionHandler_takes_precedence_if_the_default_handler_is_excluded() throws Exception {
        String excluded = server.application().getEnvironment().getRequiredProperty("spring.autoconfigure.exclude");

        assertComesFirst(
                new OwnHandler(), "spring.autoconfigure.exclude=" + excluded + "," + ErrorWebFluxAutoConfiguration.class.getName());
    }

    private static void assertComesFirst(OwnHandler handler, String... properties) throws Exception {
        try (TestServer own = serve(handler, properties)) {
            assertThat(own.get("/cancelled").statusCode()).isEqualTo(410);
            assertThat(own.get("/deadline").statusCode()).isEqualTo(504);
            assertThat(own.get("/deadline", "Accept", BROWSER).statusCode()).isEqualTo(504);
        }
    }

    @Test
    void a_committed_response_is_aborted() {
        assertThatThrownBy(() -> server.get("/committed")).isInstanceOf(IOException.class);
    }

    @Test
    void unrelated_exceptions_get_the_default_error_response() throws Exception {
        assertThat(server.get("/other").body()).contains("\"status\":500", "disk on fire");
    }

    @Test
    void statuses_are_configurable_without_a_warning(CapturedOutput output) throws Exception {
        try (TestServer own = serve(new Controller(), "braid.web.errors.queue-full=429", "braid.web.errors.cancelled=599")) {
            assertThat(own.get("/full").statusCode()).isEqualTo(429);
            assertThat(own.get("/cancelled").statusCode()).isEqualTo(599);
        }
        assertThat(output).doesNotContain("no effect in WebFlux");
    }

    @Test
    void a_task_timeout_gets_the_status_that_is_configured_for_a_deadline() throws Exception {
        try (TestServer own = serve(new Controller(), "braid.web.errors.deadline-exceeded=503")) {
            assertThat(own.get("/task-timeout").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void error_responses_can_be_disabled() throws Exception {
        try (TestServer own = serve(new Controller(), "braid.web.errors.enabled=false")) {
            assertThat(own.get("/deadline").statusCode()).isEqualTo(500);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"REACTIVE, .*(servlet|tomcat|jetty|webmvc).*", "SERVLET, .*(webflux|webclient|reactor|reactive).*"})
    void each_web_stack_works_without_the_other_on_the_class_path(WebApplicationType type, String absentJars) throws Exception {
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !new File(entry).getName().matches(absentJars))
                .collect(joining(File.pathSeparator));

        Process child = ChildJvm.shortLived().classPath(classPath).command(SingleStackApplication.class, type.name()).start();

        assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("\"status\":503,\"detail\"");
    }

    /** Sends itself a request that fails with a {@link CancelledException}, and prints the response. */
    @EnableAutoConfiguration
    static class SingleStackApplication {

        public static void main(String[] arguments) throws Exception {
            var type = WebApplicationType.valueOf(arguments[0]);
            try (TestServer own = TestServer.startAs(type, List.of(SingleStackApplication.class), new PlainController())) {
                System.out.println(own.get("/").body());
            }
        }
    }

    @RestController
    static class PlainController {

        @GetMapping("/")
        void cancelled() {
            throw new CancelledException("cancelled");
        }
    }
}
