package dev.braid.databases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.databases.Ledger.AtGate;
import dev.braid.databases.Ledger.Product;
import dev.braid.databases.Program.Style;
import dev.braid.databases.ProgramRun.InStep;
import dev.braid.databases.ProgramRun.Moment;
import dev.braid.databases.ProgramRun.Point;
import dev.braid.jdbc.CancellableJdbc;
import dev.braid.test.internal.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Cancels generated programs at every point of their transactions, and compares a pool wrapped in {@link CancellableJdbc} with a bare pool.
 * Each program is cancelled before, during and after every step, and around the transaction's begin and commit. The programs run on
 * PostgreSQL, MariaDB and SQLite, and rotate through five {@linkplain Pool connection pools}.
 *
 * <p>The wrapper must not cause a partial transaction that the bare pool avoids, and must leave a clean connection in the pool. Each
 * program writes an audit record in a {@code finally} block, and that record must be stored. If a commit returned normally, all rows of the
 * transaction must be stored too. Under the Spring Boot starter, no transaction may be partial, with or without the wrapper.
 */
@ParameterizedClass
@EnumSource(Product.class)
class DifferentialTransactionTest {

    private static final List<Pool> POOLS = List.of(Pool.values());

    /** The number of programs for each database and style. The programs are assigned to the pools in round-robin order. */
    private static final int PROGRAMS = Integer.getInteger("braid.jdbc.programs", POOLS.size());

    private record Result(List<Integer> rows, boolean sawCommit, boolean audited, @Nullable String defect) {
        boolean isPartOf(Program program) {
            return !rows.isEmpty() && !rows.equals(program.rows());
        }
    }

    private final Product product;

    DifferentialTransactionTest(Product product) {
        this.product = product;
    }

    @ParameterizedTest
    @EnumSource
    void the_wrapper_causes_no_additional_partial_transactions_and_leaves_the_connection_clean(
            Style style, @TempDir Path directory) throws Exception {
        var random = new Random(Seeds.derive("transactions " + product + " " + style));
        List<String> violations = new ArrayList<>();

        try (var ledger = new Ledger(product, directory)) {
            for (int number = 0; number < PROGRAMS; number++) {
                Program program = Program.generate(style, random);
                Pool pool = POOLS.get(number % POOLS.size());
                for (Point point : Point.allOf(program)) {
                    Result bare = run(ledger, pool, program, point, source -> source);
                    Result wrapped = run(ledger, pool, program, point, CancellableJdbc::wrap);
                    String violation = compare(program, bare, wrapped);
                    if (violation != null) {
                        violations.add("%s%n  %s on %s at %s%n  bare: %s%n  wrapped: %s"
                                .formatted(violation, program, pool, point, bare, wrapped));
                    }
                }
            }
        }

        assertThat(violations).as("violations with braid.seed.base=%s", System.getProperty("braid.seed.base")).isEmpty();
    }

    private static Result run(Ledger ledger, Pool pool, Program program, Point point, UnaryOperator<DataSource> wrap) throws Exception {
        ledger.startScenario();
        try (Pool.Open open = pool.open(ledger.driver())) {
            open.source().getConnection().close(); // starts the pool
            var run = new ProgramRun(program, point, ledger, wrap.apply(open.source()));
            boolean tooLate = point instanceof InStep inStep && inStep.moment() == Moment.INSIDE_BUT_TOO_LATE;
            ledger.run(tooLate ? AtGate.FINISHES : AtGate.STAYS_BLOCKED, run::execute);
            // Do this before reading the rows, because the next borrower may commit leftover writes.
            String defect = ledger.defectOfNextConnection(open.source());
            List<Integer> stored = ledger.rows();
            List<Integer> rows = stored.stream().filter(program.rows()::contains).toList();
            return new Result(rows, run.sawCommit(), stored.contains(ProgramRun.AUDIT_ROW), defect);
        }
    }

    private static @Nullable String compare(Program program, Result bare, Result wrapped) {
        if (program.style() == Style.STARTER && (bare.isPartOf(program) || wrapped.isPartOf(program))) {
            return "the starter let a partial transaction commit";
        }
        if (program.style() == Style.STARTER && bare.sawCommit() && !bare.rows().equals(program.rows())) {
            return "an acknowledged commit lost rows without the wrapper";
        }
        if (wrapped.isPartOf(program) && !wrapped.rows().equals(bare.rows())) {
            return "the wrapper added a partial transaction";
        }
        if (wrapped.defect() != null) {
            return "the next borrower's connection is not clean";
        }
        if (wrapped.sawCommit() && !wrapped.rows().equals(program.rows())) {
            return "an acknowledged commit lost rows";
        }
        return wrapped.audited() ? null : "the audit record is missing";
    }
}
