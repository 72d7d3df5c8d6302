package dev.braid.examples.shop;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.fixtures.database.Database;
import dev.braid.fixtures.database.DatabaseServer;
import dev.braid.fixtures.database.Servers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Tests the shop against a real PostgreSQL server, relying only on the starter's default query cancellation. The shop receives twice as
 * many requests as it can serve, and one in 20 runs an endless query. For a longer run, pass {@code -Dbraid.shop.seconds=30}.
 */
class ShopOnPostgresqlTest {

    /** The shop's capacity in requests per second, given 8 permits and 200 ms per customer lookup. */
    private static final int CAPACITY = 40;
    private static final int POOL_SIZE = 10;
    private static final int SECONDS = Integer.getInteger("braid.shop.seconds", 3);

    private record Request(String path, Duration timeout) {}

    private static final Request ORDINARY = new Request("/customers/1", Duration.ofSeconds(1));
    private static final Request ENDLESS = new Request("/customers/13", Duration.ofSeconds(1));
    /** The next two requests have long timeouts, because they must succeed even on a slow machine. */
    private static final Request PATIENT = new Request("/customers/2", Duration.ofHours(1));
    private static final Request UNRELATED = new Request("/actuator/health/db", Duration.ofHours(1));

    @AutoClose
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void an_overloaded_shop_keeps_responding_and_cancels_its_endless_queries() throws Exception {
        DatabaseServer server = Servers.get(Database.POSTGRESQL);
        try (ConfigurableApplicationContext shop = startShop(server)) {
            String address = "http://127.0.0.1:" + shop.getEnvironment().getRequiredProperty("local.server.port");
            slowDownCustomers(server);
            List<String> sessions = await().forever().until(() -> sessions(server), open -> open.size() == POOL_SIZE);
            // Double the timeout until an endless query starts. On a slow machine, a request may time out before it sends the query.
            for (long millis = 250; server.query("select 1 from shop.endless_queries where is_called").isEmpty(); millis *= 2) {
                assertThat(status(address, new Request(ENDLESS.path(), Duration.ofMillis(millis)))).isEqualTo(504);
            }

            List<Request> requests = IntStream.range(0, 2 * CAPACITY * SECONDS).mapToObj(ShopOnPostgresqlTest::request).toList();
            Map<Request, Map<Integer, Long>> statuses = FanOut.unlimited()
                    .withRate(Rate.of(2 * CAPACITY, Duration.ofSeconds(1)))
                    .map(requests, request -> Map.entry(request, status(address, request)))
                    .stream()
                    .collect(groupingBy(Map.Entry::getKey, groupingBy(Map.Entry::getValue, counting())));

            List<String> running = server.runningQueries();
            long kept = sessions(server).stream().filter(sessions::contains).count();
            System.out.println("responses by status: " + statuses + "; connections kept: " + kept + "; queries left: " + running.size());
            assertThat(running).isEmpty();
            assertThat(statuses.get(ENDLESS)).containsOnlyKeys(504);
            assertThat(statuses.get(ORDINARY)).allSatisfy((status, _) -> assertThat(status).isIn(200, 504));
            assertThat(statuses.get(PATIENT)).containsOnlyKeys(200);
            assertThat(statuses.get(UNRELATED)).containsOnlyKeys(200);
        } finally {
            server.execute("select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'shop'");
            server.execute("drop schema shop cascade");
        }
    }

    private static ConfigurableApplicationContext startShop(DatabaseServer server) throws SQLException {
        server.execute("create schema shop");
        return SpringApplication.run(ShopApplication.class, "--server.address=127.0.0.1", "--server.port=0",
                "--spring.datasource.url=" + server.url() + "&currentSchema=shop&ApplicationName=shop",
                "--spring.sql.init.mode=always", "--spring.jpa.hibernate.ddl-auto=create-only",
                "--management.endpoint.health.show-details=always",
                "--braid.fan-out.queries.clean-up-time=20s"); // a long cleanup time avoids aborted connections on a slow machine
    }

    private static void slowDownCustomers(DatabaseServer server) throws SQLException {
        server.execute("""
                create sequence shop.endless_queries;
                create function shop.slow_name(id int, name text) returns text language sql as $$
                    select pg_sleep(case when id = 13 then 86400 + nextval('shop.endless_queries') else 0.2 end);
                    select name
                $$;
                alter table shop.customer rename to fast_customer;
                create view shop.customer as select id, shop.slow_name(id, name) as name from shop.fast_customer
                """);
    }

    private static List<String> sessions(DatabaseServer server) throws SQLException {
        return server.query("select pid from pg_stat_activity where application_name = 'shop' order by pid");
    }

    private static Request request(int index) {
        return switch (index % 40) {
            case 0, 20 -> ENDLESS;
            case 10 -> PATIENT;
            case 30 -> UNRELATED;
            default -> ORDINARY;
        };
    }

    private int status(String address, Request request) throws IOException, InterruptedException {
        HttpRequest get = HttpRequest.newBuilder(URI.create(address + request.path()))
                .header("X-Request-Timeout-Ms", String.valueOf(request.timeout().toMillis()))
                .build();
        return client.send(get, BodyHandlers.discarding()).statusCode();
    }
}
