package dev.braid.internal.jdbc;

import java.sql.Connection;
import org.jspecify.annotations.Nullable;

/** Decides what a {@link MySqlSession} does about its statement, once a second connection has verified the session. */
interface KillRule {

    KillRule ALWAYS = (_, _) -> Verdict.KILL;

    enum Verdict {
        SPARE,

        /** Makes the driver fail the call and skip the rest of a batch, even if the request arrives too late. */
        KILL,

        /** Leaves the outcome to the server, because a write that has just committed would be retried if it appeared to have failed. */
        KILL_UNLESS_FINISHED
    }

    /** Returns the verdict for a session that is running {@code runningSql}, which is null if the session is idle. May block. */
    Verdict judge(Connection second, @Nullable String runningSql);

    /** Returns a rule that spares an auto-commit write if it may involve a table that cannot roll back, and else gives {@code verdict}. */
    static KillRule ifTablesRollBack(Verdict verdict) {
        var catalog = new MySqlCatalog();
        return (second, _) -> catalog.mayHaveTableWithoutRollback(second) ? Verdict.SPARE : verdict;
    }
}
