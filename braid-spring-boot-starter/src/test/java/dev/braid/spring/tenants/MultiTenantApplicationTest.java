package dev.braid.spring.tenants;

import static dev.braid.spring.tenants.FormScenarios.INPUT;
import static dev.braid.spring.tenants.FormScenarios.PLAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.spring.TestServer;
import dev.braid.test.TestCluster;
import io.micrometer.context.ContextRegistry;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/**
 * Sends concurrent requests from several tenants to an application that uses only plain policies. The server has one pooled thread for each
 * tenant, so all of its threads are busy at once and are reused. One visitor has no tenant, and would reveal a value that stays behind.
 */
class MultiTenantApplicationTest {

    private static final int CLIENTS = Tenants.ALL.size();
    private static final Shop SHOP = new Shop();

    private static Tenants tenants;
    private static TestServer server;
    private static JdbcTemplate database;
    private static ExecutorService sharedExecutor;
    private static TestCluster cluster;

    @EnableAutoConfiguration
    static class Application {

        @Bean
        DataSource dataSource() {
            return tenants.router();
        }

        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        Filter tenantFilter() {
            return (request, response, chain) -> {
                String tenant = ((HttpServletRequest) request).getHeader("Tenant");
                SHOP.expectNobody();
                if (tenant.equals(Tenants.NOBODY)) {
                    chain.doFilter(request, response);
                    return;
                }
                Tenants.enter(tenant);
                try {
                    chain.doFilter(request, response);
                } finally {
                    Tenants.leave();
                }
            };
        }
    }

    @RestController
    static class Shop {

        private final CyclicBarrier allBusy = new CyclicBarrier(CLIENTS);
        private final Queue<String> faults = new ConcurrentLinkedQueue<>();

        /** Written by the test before it sends the requests. */
        private volatile Scenario scenario = _ -> {};

        @GetMapping("/visit")
        void visit(@RequestHeader("Tenant") String tenant) throws InterruptedException, BrokenBarrierException {
            allBusy.await();
            var visit = new Visit(database, tenant);
            try {
                scenario.run(visit);
            } catch (Exception | AssertionError e) {
                faults.add("the request failed with " + e);
            }
            visit.check("the controller after the call");
            faults.addAll(visit.faults());
        }

        void expectNobody() {
            var visit = new Visit(database, Tenants.NOBODY);
            visit.check("the server's thread between requests");
            faults.addAll(visit.faults());
        }
    }

    @BeforeAll
    static void start() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", Tenants.CURRENT);
        tenants = new Tenants();
        sharedExecutor = FanOut.limit(1).executor();
        cluster = TestCluster.ofSlots(1, "member");
        server = TestServer.startAs(WebApplicationType.SERVLET, List.of(Application.class), SHOP, "spring.threads.virtual.enabled=false",
                "server.tomcat.threads.max=" + CLIENTS, "server.tomcat.threads.min-spare=" + CLIENTS);
        database = server.application().getBean(JdbcTemplate.class);
    }

    @AfterAll
    static void stop() {
        sharedExecutor.close();
        server.close();
        tenants.close();
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
    }

    static Stream<Named<Scenario>> scenarios() {
        Stream<Named<Scenario>> onSharedThreads = Stream.of(
                named("shared executor", v -> sharedExecutor.submit(() -> v.task("task").apply(1)).get()),
                named("on a cluster", v -> PLAIN.on(cluster).map(v.iterator(INPUT), MultiTenantApplicationTest::stateOnMember)
                        .forEach(state -> v.compare("remote task", state))));
        return Stream.of(FormScenarios.forms(), FormScenarios.options(), onSharedThreads,
                PipelineScenarios.sources(), PipelineScenarios.boundaries(), PipelineScenarios.sinks()).flatMap(group -> group);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void P11_all_code_works_for_the_tenant_of_its_request_and_leaves_nothing_on_its_thread(Scenario scenario) throws Exception {
        SHOP.faults.clear();
        SHOP.scenario = scenario;

        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<List<Integer>> statuses : clients.invokeAll(IntStream.range(0, CLIENTS).mapToObj(this::client).toList())) {
                assertThat(statuses.get()).containsOnly(200);
            }
        }

        assertThat(SHOP.faults.stream().distinct()).isEmpty();
    }

    /** Returns a client that sends a request for each tenant. In each round, the clients differ in their tenants. */
    private Callable<List<Integer>> client(int first) {
        return () -> {
            List<Integer> statuses = new ArrayList<>();
            for (int round = 0; round < CLIENTS; round++) {
                statuses.add(server.get("/visit", "Tenant", Tenants.ALL.get((first + round) % CLIENTS)).statusCode());
            }
            return statuses;
        };
    }

    private static String stateOnMember(int task) {
        String state = Tenants.state(database);
        Tenants.enter("acme");
        return state;
    }
}
