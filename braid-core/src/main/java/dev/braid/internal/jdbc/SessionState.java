package dev.braid.internal.jdbc;

import java.util.function.BooleanSupplier;

/**
 * Decides whether a session must be evicted because it may hold locks or settings that no rollback undoes. Like its connection, this object
 * is used by one thread at a time.
 */
final class SessionState {

    /**
     * Whether the borrower has called {@code setSchema} or {@code setCatalog}, and whether a cancellation may have kept the borrower from
     * restoring the original.
     */
    private boolean schemaSelected;
    private boolean schemaAbandoned;

    /** Whether the borrower has changed a setting with a JDBC method. The borrower's cleanup code has to undo such changes. */
    private boolean changed;

    /** The widest reach of the borrower's SQL. Nothing narrows it, because Braid cannot tell a reset from another change. */
    private SqlText.Reach reach = SqlText.Reach.STATEMENT;

    /** Whether a call has failed because of a cancellation. */
    private boolean cutShort;

    /** Whether cleanup code has failed, or a statement with unknown effects was stopped. */
    private boolean tainted;

    void onChanged() {
        changed = true;
    }

    /** Called when the borrower selects a schema. Every selection after the first is assumed to restore the original schema. */
    void onSchemaSelected() {
        schemaAbandoned = !schemaSelected && Thread.currentThread().isInterrupted();
        schemaSelected = true;
    }

    void abandonSchema() {
        schemaAbandoned = schemaSelected;
    }

    boolean isSchemaAbandoned() {
        return schemaAbandoned;
    }

    void beforeExecuting(SqlText sql) {
        reach = reach.widen(sql.reach());
    }

    /** A function call counts only once it has returned, so that a slow function can be cancelled like any other query. */
    void afterExecuted(SqlText sql) {
        if (reach != SqlText.Reach.SESSION && sql.isCallForSideEffect()) {
            reach = SqlText.Reach.SESSION;
        }
    }

    boolean isChangedBySql(BooleanSupplier hasTransactionSettings) {
        return reach == SqlText.Reach.SESSION || (reach == SqlText.Reach.TRANSACTION && !hasTransactionSettings.getAsBoolean());
    }

    boolean wasCutShort() {
        return cutShort;
    }

    void onCutShort() {
        cutShort = true;
        abandonSchema();
    }

    /** Called when an exception may skip the rest of a {@code finally} block. */
    void onCleanupSkipped() {
        tainted |= changed;
    }

    void taint() {
        tainted = true;
    }

    boolean mustBeEvicted() {
        return tainted;
    }
}
