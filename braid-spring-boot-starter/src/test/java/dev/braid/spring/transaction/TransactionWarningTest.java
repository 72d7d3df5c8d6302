package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the warning that tasks do not join their caller's transaction. */
@SpringBootTest(
        webEnvironment = WebEnvironment.NONE,
        properties = {"braid.fan-out.lookup.limit=2", "braid.fan-out.pure.limit=2"})
@ExtendWith(OutputCaptureExtension.class)
class TransactionWarningTest {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {}

    private static final String WARNING = "took another connection from the same data source";

    @Autowired
    private FanOut lookup;

    @Autowired
    private FanOut pure;

    @Autowired
    private JdbcClient database;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private HikariDataSource pool;

    private int query(int value) {
        return database.sql("select " + value).query(Integer.class).single();
    }

    @Test
    void one_warning_is_logged_if_tasks_query_the_database_while_their_caller_is_in_a_transaction(CapturedOutput output) {
        for (int call = 0; call < 2; call++) {
            List<Integer> found = transaction.execute(_ -> {
                query(1);
                return map(lookup, this::query);
            });
            assertThat(found).containsExactly(1, 2, 3);
        }

        assertThat(output).containsOnlyOnce(WARNING).contains("lookup: called in a transaction", "less than the pool size");
        assertThat(pool.getMaximumPoolSize()).isEqualTo(10);
    }

    @Test
    void no_warning_is_logged_outside_a_transaction_or_for_tasks_without_queries(CapturedOutput output) {
        map(pure, this::query);
        transaction.executeWithoutResult(_ -> map(pure, value -> value));

        assertThat(output).doesNotContain(WARNING);
    }

    private static List<Integer> map(FanOut policy, TaskFunction<Integer, Integer, RuntimeException> function) {
        try {
            return policy.map(List.of(1, 2, 3), function);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
