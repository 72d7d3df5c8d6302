package dev.braid.examples;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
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
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the recipes run as their caller, although their policies propagate nothing. The recipes that need files or servers are covered
 * by their own tests.
 */
class CallerContextTest {

    private static final Model.Prompt PROMPT = new Model.Prompt("hello", 1, 1);

    /** Creates a recipe's long-lived objects, and returns a request that uses them. */
    interface Recipe {

        TaskRunnable<Exception> setUp(Service service);
    }

    static List<Named<Recipe>> recipes() {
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
    @InVirtualTime
    void concurrent_requests_call_the_service_as_their_own_tenant(Recipe recipe) throws Exception {
        var service = new Service();
        TaskRunnable<Exception> request = recipe.setUp(service);

        FanOut.unlimited().forEach(List.of("acme", "globex"), tenant -> runAs(tenant, request));

        assertThat(service.tenants).containsExactlyInAnyOrder("acme", "globex");
    }

    @ParameterizedTest
    @MethodSource("recipes")
    @InVirtualTime
    void a_recipe_does_not_keep_the_tenant_of_the_request_that_created_it(Recipe recipe) throws Exception {
        var service = new Service();
        TaskRunnable<Exception> request = Tenant.callAs("acme", () -> recipe.setUp(service));

        runAs("globex", request);
        request.run();

        assertThat(service.tenants).containsExactly("globex", "default");
    }

    @Test
    void with_the_guides_provider_no_call_has_to_propagate_the_tenant(@TempDir Path directory) throws Exception {
        Process program = Tenant.jvmWithProvider(directory)
                .options("--add-opens=java.base/java.lang=ALL-UNNAMED")
                .command(Program.class)
                .redirectErrorStream(false).redirectError(Redirect.DISCARD)
                .start();
        try {
            assertThat(program.inputReader().lines())
                    .containsExactlyElementsOf(recipes().stream().map(recipe -> recipe.getName() + ": [globex, initech]").toList());
        } finally {
            program.destroyForcibly();
        }
    }

    private static Named<Recipe> recipe(String name, Recipe recipe) {
        return Named.of(name, recipe);
    }

    private static void runAs(String tenant, TaskRunnable<Exception> request) throws Exception {
        Tenant.callAs(tenant, () -> {
            request.run();
            return "done";
        });
    }

    /** Creates each recipe as one tenant, uses it as two others, and prints the tenants that its service saw. */
    static final class Program {

        public static void main(String[] args) throws Exception {
            for (Named<Recipe> recipe : recipes()) {
                var service = new Service();
                VirtualTime.run(() -> {
                    Tenant.select("acme");
                    TaskRunnable<Exception> request = recipe.getPayload().setUp(service);
                    for (String tenant : List.of("globex", "initech")) {
                        Tenant.select(tenant);
                        request.run();
                    }
                });
                IO.println(recipe.getName() + ": " + service.tenants);
            }
        }
    }

    /** Records the tenant of each call. */
    static final class Service implements Model {

        private final List<String> tenants = new ArrayList<>();

        String call() {
            tenants.add(Tenant.current());
            return "response";
        }

        @Override
        public Answer ask(Prompt prompt) {
            return new Answer(call(), 1);
        }
    }
}
