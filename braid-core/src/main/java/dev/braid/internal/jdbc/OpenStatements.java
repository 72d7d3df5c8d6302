package dev.braid.internal.jdbc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;

/**
 * The open statements of a connection. After a cancel request, SQLite fails every call, even a rollback, until all cursors are closed.
 * SQLite's driver keeps a cursor open for the generated keys of each INSERT, so most transactions are affected.
 */
final class OpenStatements {

    /**
     * The maximum number of statements to track; beyond that, the oldest statements are forgotten. This bounds memory use in a program that
     * never closes its statements.
     */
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
