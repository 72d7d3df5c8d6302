/**
 * Helpers that propagate a task's trace context, deadline and cancellation to outgoing calls. They cover {@code java.net.http}
 * ({@link dev.braid.opentelemetry.outgoing.OutgoingHttp}), gRPC ({@link dev.braid.opentelemetry.outgoing.OutgoingGrpc}) and JDBC
 * ({@link dev.braid.opentelemetry.outgoing.OutgoingJdbc}). Each helper requires only its own client library. The helpers create no spans,
 * and they propagate deadlines and cancellation even without an OpenTelemetry SDK.
 *
 * <p>If the deadline passes during a task's call, the run throws {@link dev.braid.DeadlineExceededException}, regardless of whether Braid's
 * timer or the client's timer fires first. Likewise, a call that exceeds the task timeout fails with a
 * {@link dev.braid.TaskTimeoutException}.
 *
 * <p>In a gRPC server, {@link dev.braid.opentelemetry.outgoing.IncomingGrpc} gives tasks the incoming call's deadline and cancellation.
 */
@NullMarked
package dev.braid.opentelemetry.outgoing;

import org.jspecify.annotations.NullMarked;
