package dev.braid.jdbc;

import static dev.braid.support.Simulation.inManySchedules;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A task that returns late does not store a committed write twice. */
class LateCommitTest {

    private static final FanOut RETRYING = FanOut.limit(1).withTaskTimeout(ofSeconds(2)).withRetry(Retry.times(1));

    @Test
    void a_task_keeps_its_result_if_its_timeout_expires_during_the_commit() {
        inManySchedules(simulation -> {
            var database = new FakeDatabase(simulation);
            database.commitMillis = 3_000;

            assertThat(RETRYING.call(() -> transaction(database, "insert 0", () -> {}))).isEqualTo("committed");

            assertThat(executions(simulation, "insert")).isEqualTo(1);
        });
    }

    @Test
    void a_task_keeps_its_result_if_its_timeout_expires_in_an_after_commit_callback() {
        inManySchedules(simulation -> {
            var database = new FakeDatabase(simulation);

            assertThat(RETRYING.call(() -> transaction(database, "insert 0", LateCommitTest::download))).isEqualTo("committed");

            assertThat(executions(simulation, "insert")).isEqualTo(1);
        });
    }

    @Test
    void a_task_keeps_its_result_if_its_auto_commit_write_outruns_the_cancel_request() {
        inManySchedules(simulation -> {
            var database = new FakeDatabase(simulation);
            database.cancelsToIgnore = Integer.MAX_VALUE;

            assertThat(RETRYING.call(() -> database.execute("insert 2200"))).isEqualTo(1);

            assertThat(executions(simulation, "insert")).isEqualTo(1);
        });
    }

    @Test
    void a_task_that_is_cut_short_after_a_write_times_out_without_a_retry() {
        inManySchedules(simulation -> {
            var database = new FakeDatabase(simulation);

            assertTimesOut(() -> database.execute("insert 0"));
            assertTimesOut(() -> transaction(database, "update 0", () -> {}));

            assertThat(executions(simulation, "insert")).isEqualTo(1);
            assertThat(executions(simulation, "update")).isEqualTo(1);
        });
    }

    @Test
    void a_task_that_has_only_read_times_out_and_is_retried() {
        inManySchedules(simulation -> {
            var database = new FakeDatabase(simulation);

            assertThatThrownBy(() -> RETRYING.call(() -> transaction(database, "select 0", LateCommitTest::download)))
                    .isInstanceOf(TaskTimeoutException.class);

            assertThat(executions(simulation, "select")).isEqualTo(2);
        });
    }

    private static void assertTimesOut(TaskRunnable<Exception> beforeDownload) {
        assertThatThrownBy(() -> RETRYING.run(() -> {
                    beforeDownload.run();
                    download();
                }))
                .isInstanceOf(TaskTimeoutException.class);
    }

    private static String transaction(FakeDatabase database, String sql, Runnable afterCommit) throws Exception {
        database.autoCommit = false;
        try (Connection connection = database.wrapped().getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
            connection.commit();
            afterCommit.run();
            return "committed";
        }
    }

    /** Returns when interrupted, with the interrupt pending. */
    private static void download() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static long executions(Simulation simulation, String verb) {
        return simulation.notes().stream().filter(note -> note.startsWith(verb + " done")).count();
    }
}
