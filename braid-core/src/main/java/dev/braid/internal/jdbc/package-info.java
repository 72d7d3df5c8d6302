/**
 * JDBC proxies that turn Braid's interrupts into statement cancellation. The subclasses of {@code JdbcProxy} classify the calls,
 * {@code DriverCall} defers the interrupt during a call, and {@code StatementCanceller} stops the statement on the server.
 * {@code TransactionGuard} decides what may still be committed, and whether the connection may return to its pool.
 */
@NullMarked
package dev.braid.internal.jdbc;

import org.jspecify.annotations.NullMarked;
