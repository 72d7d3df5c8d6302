package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.braid.FanOut;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ManagedContext;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Test;

/** Tests what docs/quarkus.md says. Quarkus runs each test method in its own request context. */
@QuarkusTest
class ShopTest {

    @TestHTTPResource URI shop;
    @Inject FanOut calls;
    @Inject Cart cart;

    @Test
    void tasks_send_the_authorization_header_of_their_own_request() throws Exception {
        FanOut.unlimited().forEach(List.of("Bearer ann", "Bearer bob", "Bearer eve"), token ->
                assertEquals("tea for " + token + "\nrice for " + token, get("/stock?article=tea&article=rice", token).body()));
    }

    @Test
    void nested_tasks_send_the_header_and_the_caller_keeps_it() throws Exception {
        assertEquals("tea for Bearer ann\nrice for Bearer ann", get("/nested").body());
    }

    @Test
    void without_the_propagator_tasks_drop_the_header() throws Exception {
        assertEquals("tea for null", get("/without-propagator").body());
    }

    @Test
    void a_request_bean_first_used_in_tasks_is_the_callers_and_is_destroyed_with_the_request() throws Exception {
        var together = new CyclicBarrier(8);

        calls.forEach(Collections.nCopies(8, "tea"), _ -> {
            together.await();
            cart.items().incrementAndGet();
        });

        var items = cart.items();
        assertEquals(8, items.get());
        request().terminate();
        assertEquals(0, items.get());
    }

    @Test
    void without_the_propagator_request_beans_throw() {
        assertThrows(ContextNotActiveException.class, () -> FanOut.unlimited().call(cart::items));
    }

    @Test
    void the_policy_works_outside_a_request() throws Exception {
        request().terminate();

        assertFalse(calls.call(request()::isActive));
    }

    @Test
    void an_executors_tasks_get_no_request_context() throws Exception {
        try (var executor = calls.executor()) {
            assertFalse(executor.submit(() -> request().isActive()).get());
        }
    }

    @Test
    void a_timeout_is_a_504_and_a_cancellation_is_a_503() throws Exception {
        // Load the REST client first. If a timeout interrupts its class initialization, it stays broken for the other tests.
        assertEquals(200, get("/stock?article=tea").statusCode());

        assertEquals(504, get("/deadline").statusCode());
        assertEquals(504, get("/task-timeout").statusCode());
        assertEquals(503, get("/cancelled").statusCode());
    }

    @Test
    void an_endpoint_that_returns_a_uni_runs_on_the_event_loop_unless_it_is_blocking() throws Exception {
        assertEquals("false", get("/on-event-loop/plain").body());
        assertEquals("true", get("/on-event-loop/uni").body());
        assertEquals("false", get("/on-event-loop/blocking-uni").body());
    }

    private static ManagedContext request() {
        return Arc.container().requestContext();
    }

    private HttpResponse<String> get(String path) throws Exception {
        return get(path, "Bearer ann");
    }

    private HttpResponse<String> get(String path, String authorization) throws Exception {
        try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var request = HttpRequest.newBuilder(shop.resolve(path)).header("Authorization", authorization).build();
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}
