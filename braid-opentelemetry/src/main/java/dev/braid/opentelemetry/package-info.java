/**
 * OpenTelemetry traces and metrics for runs and tasks.
 *
 * <p>Start with {@link dev.braid.opentelemetry.Tracing} or {@link dev.braid.opentelemetry.Metrics}. The sections below are a reference for
 * the spans and log records that {@code Tracing} creates.
 *
 * <h2 id="span-attributes">Span attributes</h2>
 *
 * <table class="striped">
 * <caption>Span attributes</caption>
 * <tr><th>Attribute</th><th>Span</th><th>Description</th></tr>
 * <tr><td>{@code braid.run.name}</td><td>All</td><td>Policy name</td></tr>
 * <tr><td>{@code braid.run.limit}</td><td>Run</td><td>Concurrency limit, if any</td></tr>
 * <tr><td>{@code braid.run.tasks}</td><td>Run</td><td>Number of tasks, if known</td></tr>
 * <tr><td>{@code braid.run.tasks.succeeded}, {@code .failed}, {@code .cancelled}, {@code .not_started}</td><td>Run</td><td>Task counts,
 *     including tasks without spans</td></tr>
 * <tr><td>{@code braid.run.tasks.exhausted}</td><td>Run</td><td>How many of the successful tasks returned a result that
 *     {@code onResult} {@linkplain dev.braid.Observer.OfTask#exhausted tested and rejected}, if any</td></tr>
 * <tr><td>{@code braid.stage.failures.NAME}</td><td>Pipeline</td><td>Number of failed elements in the stage {@code NAME}</td></tr>
 * <tr><td>{@code braid.run.tasks.traced}</td><td>Run</td><td>Number of tasks with spans</td></tr>
 * <tr><td>{@code braid.run.end}</td><td>Run</td><td>{@code completed}, {@code satisfied} (had enough results), {@code failed},
 *     {@code degraded} (returned without optional parts), {@code deadline_exceeded}, {@code interrupted} or {@code cancelled}
 *     (externally)</td></tr>
 * <tr><td>{@code code.function.name}, {@code code.file.path}, {@code code.line.number}</td><td>Run</td><td>Call site</td></tr>
 * <tr><td>{@code braid.task.index}</td><td>Task</td><td>Zero-based index</td></tr>
 * <tr><td>{@code braid.task.wait}</td><td>Task</td><td>Seconds spent waiting to start</td></tr>
 * <tr><td>{@code braid.task.outcome}</td><td>Task, attempt</td><td>{@code success}, {@code failure} or {@code cancelled}</td></tr>
 * <tr><td>{@code braid.task.attempts}</td><td>Task</td><td>Number of attempts excluding hedges, if more than one</td></tr>
 * <tr><td>{@code braid.task.stuck}</td><td>Task</td><td>Whether the cancelled task outlasted the grace period</td></tr>
 * <tr><td>{@code braid.attempt.number}</td><td>Attempt</td><td>Starts at 1</td></tr>
 * <tr><td>{@code braid.attempt.hedge}</td><td>Attempt</td><td>Whether the attempt is a hedge</td></tr>
 * <tr><td>{@code error.type}</td><td>Failed spans</td><td>Canonical exception class name (binary name for local and anonymous
 *     classes)</td></tr>
 * </table>
 *
 * <h2 id="parent-spans">Parent spans</h2>
 *
 * <p>Spans started during a first attempt are children of the task span, because it is not yet known whether another attempt will follow.
 * The Java agent does not allow task spans to be created on demand. With the agent, spans started by an unsampled task are therefore
 * children of the run span.
 *
 * <p>Spans started by a {@linkplain dev.braid.FanOut#on remote task} belong to the caller's trace. Their parent is the task span, or the
 * run span if the task has no span yet.
 *
 * <p>Pipeline stages are children of the caller's span. If the pipeline runs {@code under} a traced policy, they are children of the task
 * span that represents the whole pipeline. The exception is a stage started by another stage, for example upstream of a buffer. Its span
 * is a sibling of that task span.
 *
 * <h2 id="log-records">Log records</h2>
 *
 * <table class="striped">
 * <caption>Log records</caption>
 * <tr><th>Log record</th><th>Level</th><th>Emitted when</th></tr>
 * <tr><td>{@code braid.task.exception}</td><td>ERROR, or WARN if handled</td><td>A task fails. The record belongs to the last attempt span,
 * if any. A task that returns a rejected result logs a WARN.</td></tr>
 * <tr><td>{@code braid.stage.exception}</td><td>WARN</td><td>A pipeline element fails, and the stage ({@code braid.stage.name})
 *     continues. Only the first 10 per stage are logged.</td></tr>
 * <tr><td>{@code braid.attempt.exception}</td><td>WARN</td><td>An attempt fails, but another follows or succeeds.</td></tr>
 * <tr><td>{@code braid.run.exception}</td><td>ERROR, or WARN if handled</td><td>A run fails with an exception that no task logged at this
 *     level, for example because the deadline passed or a scope's block threw.</td></tr>
 * <tr><td>{@code braid.task.cancelled}, {@code braid.run.cancelled}</td><td>DEBUG</td><td>A task or run is cancelled
 *     ({@code braid.cause.type}, {@code braid.cause.message}).</td></tr>
 * <tr><td>{@code braid.task.stuck}</td><td>WARN</td><td>A cancelled task outlasts the grace period ({@code braid.task.late},
 *     {@code code.stacktrace}).</td></tr>
 * </table>
 *
 * <p>An exception is logged as a warning instead of an error if the call is expected to handle it. This applies to:
 * <ul>
 * <li>optional parts, tasks of {@code outcomes}, {@code firstSuccess}, {@code quorum} and {@code race}, and tasks whose policy tolerates
 *     failures;
 * <li>tasks of a pipeline stage that is followed by an error-handling stage such as {@code recover}, even if that stage rethrows;
 * <li>a deadline after which the call returns a partial result;
 * <li>runs nested in any of these tasks, or in an attempt whose policy retries or hedges.
 * </ul>
 * If the run fails anyway, for example because too many tasks failed, its exception is logged again as an error. Braid cannot see your
 * {@code catch} blocks, so all other failures are errors even if you catch them. The level does not affect span status or metrics.
 *
 * <p>On OpenTelemetry 1.49, a log record has its event name in the {@code event.name} attribute.
 */
@NullMarked
package dev.braid.opentelemetry;

import org.jspecify.annotations.NullMarked;
