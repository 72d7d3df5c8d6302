package dev.braid.internal.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;

/**
 * The open statements of a connection. After a cancel request, SQLite fails every call, even a rollback, until all cursors are closed. Its
 * driver keeps a cursor open for the generated keys of each INSERT, so that affects most transactions.
 */
final class OpenStatements {

    /** Bounds the memory for a program that never closes its statements. The oldest are forgotten. */
    private static final int CAPACITY = 64;

    @GuardedBy("this")
    private final List<StatementProxy> statements = new ArrayList<>();

    synchronized void add(StatementProxy statement) {
        if (statements.size() == CAPACITY) {
            statements.removeFirst();
        }
        statements.add(statement);
    }

    synchronized void remove(StatementProxy statement) {
        statements.remove(statement);
    }

    synchronized void closeCursors() {
        statements.forEach(StatementProxy::closeCursors);
    }
}
