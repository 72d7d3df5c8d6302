package dev.braid.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Tests the transactional method that the manual quotes. */
class TransactionalMethodTest {

    private static final FanOut PATIENT = FanOut.unlimited().withCleanUpTime(Duration.ofDays(1));

    @EnableTransactionManagement
    static class Application {}

    /** Cancels the request between the debit and the credit of a transfer. */
    static class Accounts {

        private final FanOut checks = FanOut.limit(1);
        private final JdbcTemplate database;
        private final CancellableContext request;

        Accounts(JdbcTemplate database, CancellableContext request) {
            this.database = database;
            this.request = request;
        }

        @Transactional
        public void transfer(int cents) throws InterruptedException {
            book(-cents);
            checks.forEach(List.of("fraud", "sanctions"), this::check);
            book(cents);
        }

        private void book(int cents) {
            database.update("insert into booking values (?)", cents);
        }

        private void check(String name) throws InterruptedException {
            if (name.equals("sanctions")) {
                request.cancel();
                new CountDownLatch(1).await();
            }
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class))
            .withBean(CancellableContext.class, () -> Context.current().withCancel())
            .withUserConfiguration(Application.class, Accounts.class);

    @Test
    void with_the_starter_a_cancelled_transfer_stores_nothing() {
        application.withConfiguration(AutoConfigurations.of(BraidTransactionAutoConfiguration.class)).run(beans -> {
            Accounts accounts = beans.getBean(Accounts.class);

            assertThat(bookingsAfter(beans, () -> accounts.transfer(100))).isEmpty();
        });
    }

    @Test
    void without_the_starter_a_cancelled_transfer_commits_its_debit() {
        application.run(beans -> {
            Accounts accounts = beans.getBean(Accounts.class);

            assertThat(bookingsAfter(beans, () -> accounts.transfer(100))).containsExactly(-100);
        });
    }

    private static List<Integer> bookingsAfter(ApplicationContext beans, TaskRunnable<InterruptedException> transfer) {
        JdbcTemplate database = beans.getBean(JdbcTemplate.class);
        CancellableContext request = beans.getBean(CancellableContext.class);
        database.execute("create table booking (cents int)");

        assertThatThrownBy(() -> request.run(() -> PATIENT.run(transfer))).isInstanceOf(CancelledException.class);

        return database.query("select cents from booking", (row, _) -> row.getInt(1));
    }
}
