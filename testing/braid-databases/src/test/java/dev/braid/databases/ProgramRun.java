package dev.braid.databases;

import dev.braid.TaskRunnable;
import dev.braid.databases.Program.Action;
import dev.braid.databases.Program.Audit;
import dev.braid.databases.Program.Interrupts;
import dev.braid.databases.Program.Lock;
import dev.braid.databases.Program.OnFailure;
import dev.braid.databases.Program.Style;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** One execution of a {@link Program}, which is cancelled at a given point. */
final class ProgramRun {

    static final int AUDIT_ROW = 99;

    enum Moment { BEFORE, INSIDE, INSIDE_BUT_TOO_LATE, AFTER }

    sealed interface Point {

        static List<Point> allOf(Program program) {
            Stream<InStep> inSteps = IntStream.range(0, program.steps().size())
                    .boxed()
                    .flatMap(step -> Stream.of(Moment.values()).map(moment -> new InStep(step, moment)));
            return Stream.<Point>concat(Stream.of(Boundary.values()), inSteps).toList();
        }
    }

    record InStep(int step, Moment moment) implements Point {}

    /**
     * Cancellation points outside the steps, around the statements that begin and commit the transaction. A program that never reaches its
     * cancellation point is cancelled just before writing the audit record.
     */
    enum Boundary implements Point { START, BORROWED, BEFORE_BEGIN, AFTER_BEGIN, BEFORE_COMMIT, AFTER_COMMIT }

    private final Program program;
    private final Point point;
    private final Ledger ledger;
    private final DataSource source;
    private boolean committed;

    ProgramRun(Program program, Point point, Ledger ledger, DataSource source) {
        this.program = program;
        this.point = point;
        this.ledger = ledger;
        this.source = source;
    }

    /** Returns whether the program's commit returned normally. */
    boolean sawCommit() {
        return committed;
    }

    void execute() throws Exception {
        cancelAt(Boundary.START);
        try {
            if (program.style().isManaged()) {
                inSpringTransaction(() -> runSteps(DataSourceUtils.getConnection(source)));
                committed = true;
            } else {
                try (Connection connection = source.getConnection()) {
                    cancelAt(Boundary.BORROWED);
                    holding(Lock.AROUND_THE_TRANSACTION, connection, () -> runTransaction(connection));
                }
            }
        } finally {
            if (point instanceof Boundary) {
                ledger.cancel();
            }
            writeAuditRecord();
        }
    }

    private void runTransaction(Connection connection) throws Exception {
        cancelAt(Boundary.BEFORE_BEGIN);
        switch (program.style()) {
            case ROLLBACK_ON_FAILURE -> {
                try {
                    runAndCommit(connection);
                } catch (Exception e) {
                    connection.rollback();
                    throw e;
                } finally {
                    connection.setAutoCommit(true);
                }
            }
            case AUTO_COMMIT_IN_FINALLY -> {
                try {
                    runAndCommit(connection);
                } finally {
                    connection.setAutoCommit(true);
                }
            }
            case LEFT_TO_THE_POOL -> {
                runAndCommit(connection);
                connection.setAutoCommit(true);
            }
            case SQL -> {
                send(connection, "begin");
                runSteps(connection);
                send(connection, "commit");
                afterCommit();
            }
            case SCRIPT -> {
                cancelScriptAt(Moment.BEFORE);
                try (Statement statement = connection.createStatement()) {
                    statement.executeUpdate(ledger.script(
                            IntStream.range(0, program.steps().size()).mapToObj(this::sqlOf).flatMap(List::stream).toList()));
                }
                afterCommit();
                cancelScriptAt(Moment.AFTER);
            }
            case SPRING, STARTER -> throw new AssertionError("Spring must not use this method, because it borrows its own connection");
        }
    }

    private void runAndCommit(Connection connection) throws Exception {
        connection.setAutoCommit(false);
        runSteps(connection);
        connection.commit();
        afterCommit();
    }

    private void afterCommit() {
        committed = true;
        cancelAt(Boundary.AFTER_COMMIT);
    }

    private void runSteps(Connection connection) throws Exception {
        cancelAt(Boundary.AFTER_BEGIN);
        holding(Lock.INSIDE_THE_TRANSACTION, connection, () -> {
            for (int step = 0; step < program.steps().size(); step++) {
                if (step > 0 && program.interrupts() == Interrupts.CHECKED_BETWEEN_STEPS && Thread.interrupted()) {
                    throw new InterruptedException();
                }
                runGuarded(connection, step);
            }
        });
        cancelAt(Boundary.BEFORE_COMMIT);
    }

    private void runGuarded(Connection connection, int step) throws Exception {
        OnFailure onFailure = program.steps().get(step).onFailure();
        try {
            if (onFailure == OnFailure.ROLL_BACK_TO_SAVEPOINT) {
                withSavepoint(connection, () -> runStep(connection, step));
            } else {
                runStep(connection, step);
            }
        } catch (SQLException | RuntimeException e) {
            if (program.interrupts() == Interrupts.CLEARED_AFTER_A_FAILURE) {
                Thread.interrupted();
            }
            if (onFailure == OnFailure.THROW) {
                throw e;
            }
        }
    }

    private void withSavepoint(Connection connection, TaskRunnable<Exception> block) throws Exception {
        if (program.style().isManaged()) {
            inSpringTransaction(block);
        } else if (program.style() == Style.SQL) {
            send(connection, "savepoint step");
            try {
                block.run();
            } catch (SQLException e) {
                send(connection, "rollback to savepoint step");
                throw e;
            }
        } else {
            Savepoint savepoint = connection.setSavepoint();
            try {
                block.run();
                connection.releaseSavepoint(savepoint);
            } catch (SQLException e) {
                connection.rollback(savepoint);
                throw e;
            }
        }
    }

    private void runStep(Connection connection, int step) throws SQLException {
        cancelAt(new InStep(step, Moment.BEFORE));
        if (program.steps().get(step).action() == Action.BATCH) {
            try (Statement batch = connection.createStatement()) {
                for (String sql : sqlOf(step)) {
                    batch.addBatch(sql);
                }
                batch.executeBatch();
            }
        } else {
            send(connection, sqlOf(step).getFirst());
        }
        cancelAt(new InStep(step, Moment.AFTER));
    }

    /**
     * Returns the SQL statements for a step. If the program is to be cancelled during this step, the middle statement blocks in
     * {@link Ledger#gate()}.
     */
    private List<String> sqlOf(int step) {
        boolean inside = point.equals(new InStep(step, Moment.INSIDE)) || point.equals(new InStep(step, Moment.INSIDE_BUT_TOO_LATE));
        String zero = inside ? ledger.gate() : "0";
        List<Integer> rows = program.rowsOf(step);
        if (rows.isEmpty()) { // a script must not return rows
            return List.of(program.style() == Style.SCRIPT ? "insert into ledger select 0, 0 where 1 = " + zero : "select " + zero);
        }
        return rows.stream().map(row -> ledger.insert(row.equals(rows.get(rows.size() / 2)) ? row + " + " + zero : row)).toList();
    }

    private void holding(Lock lock, Connection connection, TaskRunnable<Exception> block) throws Exception {
        if (program.lock() != lock) {
            block.run();
            return;
        }
        send(connection, ledger.lock());
        try {
            block.run();
        } finally {
            send(connection, ledger.unlock());
        }
    }

    private void writeAuditRecord() throws Exception {
        if (program.audit() == Audit.TRANSACTION) {
            inSpringTransaction(() -> send(DataSourceUtils.getConnection(source), ledger.insert(AUDIT_ROW)));
        } else {
            try (Connection connection = source.getConnection()) {
                send(connection, ledger.insert(AUDIT_ROW));
            }
        }
    }

    /** Runs the block in a new Spring transaction, or under a savepoint if a transaction is already active. */
    private void inSpringTransaction(TaskRunnable<Exception> block) throws Exception {
        if (program.style() == Style.STARTER) {
            Starter.transactionsOn(source).run(block);
            return;
        }
        var template = new TransactionTemplate(new JdbcTransactionManager(source));
        template.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
        template.executeWithoutResult(_ -> {
            try {
                block.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void cancelAt(Point reached) {
        if (point.equals(reached)) {
            ledger.cancel();
        }
    }

    /**
     * Cancels the task if {@code moment} matches the cancellation point. The point's step is ignored, because a script sends all its steps
     * at once.
     */
    private void cancelScriptAt(Moment moment) {
        if (point instanceof InStep inStep && inStep.moment() == moment) {
            ledger.cancel();
        }
    }

    private static void send(Connection connection, String sql) throws SQLException {
        try (var statement = connection.prepareStatement(sql)) {
            statement.execute();
        }
    }
}
