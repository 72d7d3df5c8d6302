/**
 * Visualizes runs as an HTML report, a live dashboard, a terminal progress bar or a trace file.
 *
 * <h2 id="reading-a-report">Reading a report</h2>
 *
 * <p>The headline of a {@link dev.braid.view.Report} diagnoses the main problem: a slow task, the most common failure, retries, queueing
 * for permits, a slow pipeline stage, head-of-line blocking or a killed program.
 *
 * <ul>
 * <li>The timeline shows concurrent tasks on separate rows (lanes). Drag to pan, zoom with Ctrl+scroll or {@code +} and {@code -}, and move
 *     between tasks with the arrow keys. Shift+drag shows the task count, throughput, median and maximum duration, and failures for a
 *     range.
 * <li>The task table presents the same data as text, for keyboard and screen reader users. Tasks that never started are not listed, but the
 *     summary counts them if the size of the input is known.
 * <li>A task's details include its local start time, each attempt's failure, and the stack trace with its root cause first.
 * <li>Failures include tasks that {@linkplain dev.braid.Observer.OfTask#exhausted exhausted their retries}. A pipeline's failed elements
 *     are grouped by stage and type, with the first 10 as samples.
 * <li>Search covers names, messages, stack traces, output and commands. You can filter for failed, exhausted, retried, cancelled or running
 *     tasks, and filter or compare by key, host or cluster member. Hosts come from
 *     {@linkplain dev.braid.FanOut#withTaskNames task names} that are URLs.
 * <li>Links preserve the selection and filters, as in {@code run.html#run=3&task=17}.
 * <li>Several runs, including nested calls, open in an overview that combines their totals, failures and slowest tasks.
 * <li>A parallel pipeline stage shows how long it was busy and how long it {@linkplain dev.braid.Observer.StageWaits waited}. Only idle
 *     lanes count as waiting, so time spent queued for the stage's own permits, rate limit or per-key limit counts as busy.
 * </ul>
 *
 * <p>Failures are grouped by type, message and root cause. Grouping ignores the task's name and any numbers, IDs, paths, addresses and
 * quoted text in the message, except for HTTP status codes. Quoted text does count if the message has no other words.
 *
 * <p>A task that was queued for at least 1 ms shows its longest wait, with the pool's state at the start of that wait: {@code 900 ms
 * waiting for database permits (20 in use, 143 waiting)}. Cancelled tasks that spent most of their time queued are reported below the
 * headline.
 *
 * <p>Markup and control characters in a task's text have no effect in the browser.
 *
 * <h2 id="report-data-format">Report data format</h2>
 *
 * <p>A report consists of the viewer followed by JSON Lines in {@code <script type="application/x-ndjson">} elements. Because each report
 * embeds its own viewer, old reports keep working. Times are in microseconds, and timestamps are relative to the header's {@code at}. They
 * can be negative in a report built from several earlier runs. Tasks beyond the {@linkplain dev.braid.view.Report report's size limits} are
 * merged into <em>blocks</em>.
 *
 * <table class="striped">
 * <caption>Records</caption>
 * <tr><th>Record</th><th>Fields</th></tr>
 * <tr><td>Header (first line)</td><td>{@code braid} (format version, currently 1), {@code at} (milliseconds since the Unix
 *     epoch)</td></tr>
 * <tr><td>Run started</td><td>{@code run} (ID), {@code began}, {@code called} (for a stage, when its pipeline was called), {@code name},
 *     {@code limit}, {@code tasks}, {@code in} (enclosing run and task)</td></tr>
 * <tr><td>{@code braid run} command line</td><td>{@code run}, and either {@code command} or, if that is unknown,
 *     {@code firstJob}</td></tr>
 * <tr><td>Resumed {@code braid run}</td><td>{@code run}, {@code succeededEarlier} (the number of jobs that are not listed because they
 *     succeeded in an earlier run) or {@code withdrawn} (the number of failed jobs whose lines have since left the input)</td></tr>
 * <tr><td>Failure cause</td><td>{@code run}, {@code cause} (ID), {@code kind}, {@code text} (optionally followed by {@code \nCaused by: }
 *     and the root cause), {@code detail}, {@code pattern} (the text with {@code …} replacing variable parts)</td></tr>
 * <tr><td>Sample of a failed element</td><td>{@code run}, {@code failedIn} (stage), {@code kind}, {@code text}, {@code note} (identifies
 *     the element), {@code detail}</td></tr>
 * <tr><td>Task update</td><td>{@code run}, {@code now}, {@code total}, {@code left} (time remaining), {@code stage}, {@code elements},
 *     {@code failedElements}, {@code exhausted} (how many of the succeeded tasks so far exhausted their retries), {@code queues} (task
 *     counts by wait reason), {@code running}, {@code retrying}, {@code ended}, {@code blocks}, {@code times}, {@code failures},
 *     {@code retries}, {@code dropped} (the number of tasks dropped so far, which are also in {@code blocks}), {@code summary} (dashboard
 *     only; replaces the run's earlier task updates)</td></tr>
 * <tr><td>Run finished</td><td>{@code run}, {@code end}, {@code stage}, {@code elements}, {@code failedElements}, {@code exhausted},
 *     {@code outcome} ({@code stopped} or {@code unknown} if a report's source says no more), {@code cause}, {@code succeeded},
 *     {@code failed}, {@code cancelled}, {@code notStarted}</td></tr>
 * </table>
 *
 * <p>These values are positional arrays:
 *
 * <table class="striped">
 * <caption>Positional arrays</caption>
 * <tr><th>Value</th><th>Elements</th></tr>
 * <tr><td>{@code stage}</td><td>Pipeline ID, time waiting for input, time blocked on output, time blocked on the window</td></tr>
 * <tr><td>{@code elements}</td><td>Numbers of elements read and results delivered so far</td></tr>
 * <tr><td>{@code failedElements} entry</td><td>Stage, exception class, count so far, whether the elements exhausted their retries instead
 *     of failing</td></tr>
 * <tr><td>{@code running} entry</td><td>Index, lane, start, name, an object with {@code key}</td></tr>
 * <tr><td>{@code retrying} entry</td><td>Index of a running task, number of attempts started, number of earlier {@code attempts} entries
 *     that remain valid, the entries that follow them (up to the task's 100th attempt)</td></tr>
 * <tr><td>{@code ended} entry</td><td>Index, lane, start, duration, outcome (0 succeeded, 1 failed, 2 cancelled), name, an object with
 *     {@code cause}, {@code text}, {@code detail}, {@code command}, {@code exhausted}, {@code waited}, {@code queued}, {@code attempts},
 *     {@code member}, {@code key} and {@code earlier} (the job failed in an earlier run, so its times mean nothing)</td></tr>
 * <tr><td>{@code queued}</td><td>Duration of the longest wait for permits or a rate limit, its reason</td></tr>
 * <tr><td>{@code attempts} entry</td><td>Start, duration, outcome (3 while it is running), whether it was a hedge, cause, text</td></tr>
 * <tr><td>{@code blocks} entry</td><td>Lane, start, duration, numbers of succeeded, failed and cancelled tasks, sum of their
 *     durations</td></tr>
 * <tr><td>{@code times}</td><td>Alternating duration buckets and counts, for tasks in blocks. Bucket <i>b</i> starts at 2^(<i>b</i>/8)
 *     µs.</td></tr>
 * <tr><td>{@code failures}</td><td>Alternating cause IDs and counts, for tasks in blocks</td></tr>
 * <tr><td>{@code retries}</td><td>Numbers of tasks in blocks that were retried, finished without a reported failure after a retry, were
 *     hedged, and were won by the hedge</td></tr>
 * </table>
 *
 * <p>Unknown and empty values are omitted, as are {@code text} and {@code detail} if they match the cause's. Names and {@code queued}
 * reasons may be prefix-compressed: {@code [9,"b.c"]} means the first nine characters of the previous one in the list, followed by
 * {@code b.c}. A comparison contains two logs, each preceded by a line with a {@code file} field.
 */
@NullMarked
package dev.braid.view;

import org.jspecify.annotations.NullMarked;
