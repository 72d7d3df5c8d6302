package dev.braid.examples;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.examples.breaker.PriceBatch;
import dev.braid.examples.breaker.Prices;
import dev.braid.examples.graph.Build;
import dev.braid.examples.lease.Heartbeat;
import dev.braid.examples.polite.PoliteFetcher;
import dev.braid.examples.quota.Model;
import dev.braid.examples.quota.PromptBatch;
import dev.braid.examples.quota.SharedQuota;
import dev.braid.examples.render.Renderer;
import dev.braid.examples.shared.SharedLoader;
import dev.braid.test.junit.InVirtualTime;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the recipes run as their caller, although their policies propagate nothing. The tenant comes from a provider, and the user
 * from an enclosing call. The recipes that need files or servers are covered by their own tests.
 */
@InVirtualTime
class CallerContextTest {

    private static final ThreadLocal<String> USER = ThreadLocal.withInitial(() -> "nobody");
    private static final Model.Prompt PROMPT = new Model.Prompt("hello", 1, 1);

    /** Creates a recipe's long-lived objects, and returns a request that uses them. */
    interface Recipe {

        TaskRunnable<Exception> setUp(Service service);
    }

    static List<Arguments> recipes() {
        return List.of(
                recipe("PriceBatch", service -> () -> PriceBatch.of(List.of("tea"), _ -> service.call().length())),
                recipe("Prices", service -> {
                    var prices = new Prices(_ -> service.call().length());
                    return () -> prices.of(List.of("tea"));
                }),
                recipe("PromptBatch", service -> {
                    var batch = new PromptBatch(service);
                    return () -> batch.askAll(List.of(PROMPT));
                }),
                recipe("SharedQuota's chat", service -> {
                    var quota = new SharedQuota(service);
                    return () -> quota.ask(PROMPT);
                }),
                recipe("SharedQuota's batch", service -> {
                    var quota = new SharedQuota(service);
                    return () -> quota.askAll(List.of(PROMPT));
                }),
                recipe("PoliteFetcher", service -> {
                    var fetcher = new PoliteFetcher(_ -> service.call());
                    return () -> fetcher.fetchAll(List.of(URI.create("https://shop.example/")));
                }),
                recipe("SharedLoader", service -> {
                    var loader = new SharedLoader<String, String>(Tenant::current, _ -> service.call());
                    return () -> loader.get("tea");
                }),
                recipe("Build", service -> () -> Build.run(List.of(new Build.Step("compile", List.of(), _ -> service.call())))),
                recipe("Renderer", service -> () -> Renderer.renderAll(List.of(1), _ -> service.call())),
                recipe("Heartbeat's work", service -> () -> Heartbeat.withHeartbeat(ofSeconds(10), () -> {}, service::call)),
                recipe("Heartbeat's renewal", service -> () -> Heartbeat.withHeartbeat(ofSeconds(10), service::call, () -> {
                    Context.sleep(ofSeconds(15));
                    return "done";
                })));
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void concurrent_requests_call_the_service_as_their_own_tenant_and_user(Recipe recipe) throws Exception {
        var service = new Service();
        TaskRunnable<Exception> request = recipe.setUp(service);

        FanOut.unlimited().all(() -> runAs("acme", "ada", request), () -> runAs("globex", "ben", request), List::of);

        assertThat(service.callers).containsExactlyInAnyOrder("acme/ada", "globex/ben");
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void a_recipe_does_not_keep_the_tenant_or_user_of_the_request_that_created_it(Recipe recipe) throws Exception {
        var service = new Service();
        TaskRunnable<Exception> request = callAs("acme", "ada", () -> recipe.setUp(service));

        runAs("globex", "ben", request);
        request.run();

        assertThat(service.callers).containsExactly("globex/ben", "default/nobody");
    }

    private static Arguments recipe(String name, Recipe recipe) {
        return argumentSet(name, recipe);
    }

    private static String runAs(String tenant, String user, TaskRunnable<Exception> request) throws Exception {
        return callAs(tenant, user, () -> {
            request.run();
            return "done";
        });
    }

    private static <R> R callAs(String tenant, String user, TaskCallable<R, Exception> block) throws Exception {
        USER.set(user);
        try {
            return Tenant.callAs(tenant, () -> FanOut.unlimited().withPropagator(Propagator.of(USER)).call(block));
        } finally {
            USER.remove();
        }
    }

    /** Records the tenant and user of each call. */
    static final class Service implements Model {

        private final List<String> callers = new ArrayList<>();

        String call() {
            callers.add(Tenant.current() + "/" + USER.get());
            return "response";
        }

        @Override
        public Answer ask(Prompt prompt) {
            return new Answer(call(), 1);
        }
    }
}
