package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests callers that hold connections while their tasks need more from the same ten-connection pool. */
@SpringBootTest(
        webEnvironment = WebEnvironment.NONE,
        properties = {
            "spring.datasource.hikari.maximum-pool-size=10",
            "braid.permits.transactions=5",
            "braid.permits.database=4",
            "braid.fan-out.queries.permits=database"
        })
class ConnectionPoolTest {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    @Autowired
    private FanOut queries;

    @Autowired
    private Permits transactions;

    @Autowired
    private JdbcClient database;

    @Autowired
    private TransactionTemplate transaction;

    private int query(int value) {
        return database.sql("select " + value).query(Integer.class).single();
    }

    /** Starts a transaction, runs a query in it, and then runs more queries in tasks while the transaction is open. */
    private List<Integer> queryInTransaction() {
        return transaction.execute(_ -> {
            query(0);
            try {
                return queries.map(List.of(1, 2, 3), this::query);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void limiting_both_transactions_and_tasks_with_permits_prevents_pool_exhaustion() throws InterruptedException {
        List<List<Integer>> found = FanOut.limit(12)
                .map(IntStream.range(0, 120).boxed().toList(), _ -> transactions.call(() -> queryInTransaction()));

        assertThat(found).hasSize(120).containsOnly(List.of(1, 2, 3));
    }
}
