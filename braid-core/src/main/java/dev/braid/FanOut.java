package dev.braid;

import dev.braid.engine.Engine;
import dev.braid.engine.RemoteFanOut;
import dev.braid.internal.executor.FanOutExecutor;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.remote.RemoteAccess;
import dev.braid.internal.run.LiveRuns;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks in parallel. A {@code FanOut} is a policy: it specifies how many tasks run at once, how long they may take, and what happens
 * when one fails. It is immutable and thread-safe, so keep it as a constant, like an HTTP client. Five methods do most of the work:
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withTimeout(ofSeconds(30));
 *
 * List<Page> pages = CRAWL.map(urls, this::fetch);                   // all results; the first failure stops the rest
 * CRAWL.forEach(pages, this::store);                                 // the same without results
 * List<Outcome<Page>> outcomes = CRAWL.outcomes(urls, this::fetch);  // what became of each
 * Trip trip = CRAWL.all(this::flight, this::hotel, Trip::new);       // different calls, combined
 * Answer answer = CRAWL.parts(this::answer);                         // different calls, of which some may be missing
 * }</pre>
 *
 * <table class="striped">
 * <caption>The forms</caption>
 * <thead>
 * <tr><th scope="col">form</th><th scope="col">returns</th><th scope="col">when a task fails</th></tr>
 * </thead>
 * <tbody>
 * <tr><th scope="row">{@link #map map}</th><td>all results, ordered</td><td>cancels the rest, throws the failure</td></tr>
 * <tr><th scope="row">{@link #forEach forEach}</th><td>nothing</td><td>cancels the rest, throws the failure</td></tr>
 * <tr><th scope="row">{@link #collect collect}</th><td>what a collector makes of the ordered results</td>
 *     <td>cancels the rest, throws the failure</td></tr>
 * <tr><th scope="row">{@link #stream stream}</th><td>a lazy stream of the results, as completed</td>
 *     <td>cancels the rest, throws the failure to the stream's reader</td></tr>
 * <tr><th scope="row">{@link #outcomes outcomes}</th><td>an {@link Outcome} for each task, ordered</td>
 *     <td>continues; the outcome holds the failure</td></tr>
 * <tr><th scope="row">{@link #firstSuccess firstSuccess}</th><td>the first result; cancels the rest</td>
 *     <td>continues; throws the first failure once all tasks have failed</td></tr>
 * <tr><th scope="row">{@link #quorum quorum}</th><td>the first {@code k} results, as completed; cancels the rest</td>
 *     <td>continues; throws the first failure once {@code k} results are impossible</td></tr>
 * <tr><th scope="row">{@link #call call}, {@link #run run}</th><td>the result of one call; nothing</td><td>throws the failure</td></tr>
 * <tr><th scope="row">{@link #all all}</th><td>the results of two to five different calls, combined</td>
 *     <td>cancels the rest, throws the failure</td></tr>
 * <tr><th scope="row">{@link #race race}</th><td>the first result of two to five different calls; cancels the rest</td>
 *     <td>continues; throws the first failure once all calls have failed</td></tr>
 * <tr><th scope="row">{@link #parts parts}</th><td>an answer of required and optional parts</td>
 *     <td>an optional part is missing; a required one cancels the rest, and its failure is thrown</td></tr>
 * <tr><th scope="row">{@link #scope scope}</th><td>the result of a block that forks tasks</td>
 *     <td>cancels the rest, throws the failure from the next join or at the end of the block</td></tr>
 * <tr><th scope="row">{@link #scopeRun scopeRun}</th><td>nothing; like {@code scope}</td><td>like {@code scope}</td></tr>
 * </tbody>
 * </table>
 *
 * <p>{@link TaskForms} declares the first seven, each for a collection, an iterator, a stream and a map; {@link CallForms} declares the
 * others. Apart from {@link #running()}, {@link #joinRuns} and {@link #executor()}, the methods below return a policy.
 *
 * <p><b>Tasks</b> come from a collection or a map, which is copied when the call starts, or from an iterator or a stream, which may be
 * long, lazy or infinite: its elements are taken one by one as threads become free. The run's threads take them, one thread at a time; each
 * thread sees the writes of the previous one. If the run is cancelled, an element that has already been taken still reaches its task, in a
 * cancelled context, so that the task can put it back. This does not hold for a task that is still waiting for {@linkplain #withPermits
 * permits} or a {@linkplain #withRate rate limit}. {@link #handlingUnstarted} passes such elements to an action instead. A stream is closed
 * at the end. A null task is rejected with a {@link NullPointerException} that names its index or key. Functions may return null.
 *
 * <p><b>Threads</b> are virtual, except for some that run {@linkplain #forComputing() CPU-bound} tasks. They are started on demand, and
 * each runs one task after another. They inherit no thread-locals, and each task runs with the caller's context class loader. After the
 * call the caller sees everything its tasks wrote.
 *
 * <p><b>Termination.</b> When a call returns or throws, none of its tasks is running. A fail-fast form throws the first failure unchanged,
 * with the type that the function declares; only {@code stream} throws a checked exception as the cause of a {@link FanOutException}. Later
 * failures, cleanup failures of cancelled tasks and the call site are {@linkplain Throwable#getSuppressed() suppressed} in it; the
 * suppressed exceptions identify the {@linkplain #withTaskNames tasks} that failed. {@link #tolerating} allows some failures before that.
 * All blocking forms also throw
 * <ul>
 * <li>{@link DeadlineExceededException} if the deadline of this policy or of the enclosing {@link Context} passed first,
 * <li>{@link CancelledException} if the enclosing context was cancelled, even if there are no tasks,
 * <li>{@link InterruptedException} if the caller was interrupted before or during the call; a concurrent failure is suppressed in it.
 * </ul>
 * A task that ignores its interrupts keeps the call from returning; it is logged and reported to {@linkplain #withObserver observers}.
 *
 * <p>A function that throws an {@link InterruptedException} although Braid did not interrupt it fails with a {@link FanOutException}.
 *
 * @see dev.braid the terms used here
 */
public sealed interface FanOut extends CallForms permits Policy {

    // Concurrency limit

    /** Returns a policy without a concurrency limit. Tasks may wait for one another. */
    static FanOut unlimited() {
        return Policy.unlimited();
    }

    /**
     * Returns a policy with a concurrency limit that applies to each call.
     *
     * @throws IllegalArgumentException if {@code limit} is less than 1
     */
    static FanOut limit(int limit) {
        return Policy.ofLimit("FanOut.limit", limit);
    }

    /** Returns a policy {@linkplain #forComputing() for CPU-bound tasks}, with the number of processors as its concurrency limit. */
    static FanOut perCore() {
        return Policy.ofLimit("FanOut.perCore", Runtime.getRuntime().availableProcessors()).forComputing();
    }

    /**
     * Returns this policy with a different concurrency limit.
     *
     * @throws IllegalArgumentException if {@code limit} is less than 1
     */
    FanOut withLimit(int limit);

    // Runs in progress

    /**
     * Returns all runs in progress in this JVM, oldest first, each with its running tasks, their ages and their stacks. Use it to find out
     * why something hangs: {@code FanOut.running().forEach(System.out::println)}.
     *
     * <p>The list contains calls of a {@code FanOut}, scopes, streams from their first read until their tasks have finished, pipelines and
     * their parallel stages, and the attempts of a hedged task. {@link RunInfo#around()} identifies the run in which a nested one was
     * started.
     *
     * <p>The list is not an atomic snapshot: each run and task is read at a different moment. Ages are exact with an observer. Otherwise a
     * thread that runs short tasks reads the clock as rarely as once every 64 tasks. The age of a task then includes the tasks since that
     * reading, and the time spent in an iterator. The stack may belong to the previous task.
     *
     * <p>Does not block. Each running task costs a few microseconds, during which its thread is paused to capture the stack trace.
     */
    static List<RunInfo> running() {
        return LiveRuns.describeAll();
    }

    /**
     * Waits at most {@code timeout} for all runs that were started in {@code context} or in a context derived from it, including shielded
     * and detached ones, to finish. Cancels nothing. An application can then close its connections:
     *
     * <pre>{@code
     * APPLICATION.cancel();
     * FanOut.joinRuns(APPLICATION, ofSeconds(5)).forEach(System.err::println);
     * connections.close();
     * }</pre>
     *
     * @return the runs that are still in progress, as {@link #running()} shows them; empty if all have finished
     * @throws InterruptedException if the calling thread is interrupted
     */
    static List<RunInfo> joinRuns(Context context, Duration timeout) throws InterruptedException {
        return LiveRuns.join(context, timeout);
    }

    // Clustering

    /**
     * Returns this policy for tasks that run on the members of a cluster.
     *
     * <pre>{@code
     * Engine cluster = HazelcastEngine.of(hazelcast, secret);
     * List<Page> pages = CRAWL.on(cluster).map(urls, Crawler::fetch);
     * }</pre>
     */
    default RemoteFanOut on(Engine engine) {
        return RemoteAccess.FAN_OUT.get().apply(this, Objects.requireNonNull(engine, "engine"));
    }

    // Executor

    /**
     * Returns a new executor whose tasks run under this policy, for code that takes one, such as a {@link
     * java.util.concurrent.CompletableFuture}, an HTTP client or a framework.
     *
     * <pre>{@code
     * static final ExecutorService MAILS = FanOut.limit(8).withName("mails").executor();
     *
     * CompletableFuture.supplyAsync(() -> send(mail), MAILS);
     * }</pre>
     *
     * <ul>
     * <li><b>Limits.</b> The {@linkplain #limit concurrency limit} and the {@linkplain #withLimitPer per-key limit} apply to all tasks of
     *     this executor together; the key function receives the submitted object.
     * <li><b>Other options</b> apply to each task individually, and observers see each task as a separate run. Its {@linkplain #withTimeout
     *     timeout} starts when it is submitted. Tolerance, partial results and {@link #interruptingBlock()} have no effect.
     * <li><b>Context.</b> A task gets the scoped values and the propagated state of the thread that submits it, but not its cancellation
     *     and deadline, because the task may outlive that thread's work. See {@link Propagator#captureDetached()}.
     * <li><b>Cancellation.</b> {@code Future.cancel(true)} and {@code shutdownNow()} cancel running tasks. A future that is cancelled
     *     before its task starts gives up its place in the queue. {@code shutdownNow()} also cancels the futures of {@code invokeAll} and
     *     {@code invokeAny}, whose callers wait for them; other tasks that it returns complete their futures when they are run.
     * <li><b>Failures</b> of {@code execute} go to the uncaught exception handler of the task's thread. Only failures that reach this
     *     executor are {@linkplain #withRetry retried}: failures from {@code submit}, {@code invokeAll} and {@code invokeAny}, but not
     *     those that a {@code CompletableFuture} catches. Commands passed to {@code execute} are not {@linkplain #withHedge hedged}.
     * <li><b>Deadlines.</b> A submitted task whose deadline passes before it starts fails and never runs. A command passed to
     *     {@code execute} still runs, in a cancelled context, so that a {@code CompletableFuture} that waits for it is completed; it even
     *     runs if its key function throws. The same holds for tasks that are queued when the {@linkplain #withBaseContext base context} is
     *     cancelled; later submissions are rejected until all those tasks have finished and the policy supplies a new base context.
     * <li><b>The queue</b> is unbounded unless this policy has a {@linkplain #withWindow window}. Then {@code submit} and {@code execute}
     *     wait while the queue is full, except in tasks of this executor. An interrupt, a cancellation or a shutdown ends that wait with a
     *     {@link java.util.concurrent.RejectedExecutionException}; an interrupt leaves the flag set. {@code invokeAll} and {@code
     *     invokeAny} wait for their tasks only.
     * <li><b>Closing.</b> {@code close()} joins all tasks. If it is interrupted, it cancels them first, and queued tasks never run. An
     *     executor without tasks has no threads and need not be closed. Its threads do not keep the JVM running: without {@code close()},
     *     tasks that have not finished when {@code main} returns are lost.
     * </ul>
     */
    default ExecutorService executor() {
        return new FanOutExecutor(Policy.planOf(this));
    }

    // Settings

    /**
     * Returns this policy with a name, which appears in messages, events and thread names: a thread is called {@code crawl/17} while it
     * runs the task with index 17 of {@code crawl}, and {@code crawl} between short tasks. The default is {@code fan-out}.
     *
     * @throws IllegalArgumentException if the name is blank
     */
    FanOut withName(String name);

    /**
     * Returns this policy with a deadline for each call, {@code timeout} after its start. When it passes, the call is cancelled, and throws
     * a {@link DeadlineExceededException} once its tasks have finished. The call also waits for the block of a {@link Scope};
     * {@link #interruptingBlock()} interrupts the block so that it finishes in time.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    FanOut withTimeout(Duration timeout);

    /**
     * Returns this policy with a deadline at an instant. The earliest of this deadline, the {@linkplain #withTimeout timeout} and the
     * deadline of the context applies.
     */
    FanOut withDeadline(Instant deadline);

    /**
     * Returns this policy with a margin: a call times out that long before the deadline of the enclosing context, such as a request
     * deadline, so that its caller has time to respond. The call always gets at least half of the time that remains when it starts. Without
     * an enclosing deadline, a margin has no effect.
     *
     * @throws IllegalArgumentException if the margin is not positive
     */
    FanOut withMargin(Duration margin);

    /**
     * Returns this policy with a base context for calls made outside any context, such as an application-wide context that cancels its runs
     * on shutdown. The supplier is invoked for each such call, so it can return a cancelled context to reject new calls.
     */
    FanOut withBaseContext(Supplier<? extends Context> context);

    /**
     * Returns this policy with a timeout for each attempt of a task. An attempt that exceeds it is cancelled, and fails with a {@link
     * TaskTimeoutException} unless it still returns a result.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    FanOut withTaskTimeout(Duration timeout);

    /** Returns this policy with a rule for retrying failed tasks, which replaces any earlier one. */
    FanOut withRetry(Retry retry);

    /**
     * Returns this policy with hedging: if an attempt takes longer than {@code delay}, a second one runs in parallel, and the first result
     * wins.
     *
     * @throws IllegalArgumentException if the delay is not positive
     * @see Hedge
     */
    FanOut withHedge(Duration delay);

    /**
     * Returns this policy with hedging: if an attempt is slow, a second one runs in parallel, and the first result wins. Replaces any
     * earlier hedge.
     */
    FanOut withHedge(Hedge hedge);

    /**
     * Returns this policy with permits (a shared semaphore, or bulkhead), which replace any earlier ones: each attempt of a task waits for
     * its permits and releases them when it finishes. A call within a task that already holds permits of the same pool is rejected with an
     * {@link IllegalStateException}.
     */
    FanOut withPermits(Permits permits);

    /**
     * Like {@link #withPermits(Permits)}, with several pools at once, such as connections and bytes. Together they replace any earlier
     * ones. Whatever the order of the arguments, an attempt takes the pools in the order in which they were created, so policies cannot
     * deadlock each other. It holds the permits of the earlier pools while it waits for a later one.
     *
     * @throws IllegalArgumentException if two arguments belong to the same pool
     */
    FanOut withPermits(Permits first, Permits... others);

    /** Returns this policy with a rate limit, which replaces any earlier one: each attempt of a task waits for a token. */
    FanOut withRate(Rate rate);

    /**
     * Like {@link #withRate(Rate)}, with several rate limits at once, such as requests and tokens per minute. Together they replace any
     * earlier ones. An attempt starts when all of them allow it, and counts in each from that moment. Their order does not matter.
     *
     * @throws IllegalArgumentException if two arguments are the same rate, even with different costs
     */
    FanOut withRate(Rate first, Rate... others);

    /**
     * Returns this policy with a window: how many results {@code collect} and {@code stream} may buffer to preserve order or for a slow
     * reader, and how many tasks {@link #withLimitPer} may defer. No task starts while the window is full of results. Under a concurrency
     * limit, running tasks count too: with a window of 2, these two forms run at most two tasks at once. The default is twice the limit,
     * or 256 if unlimited. It is unbounded for the forks of a scope, and for a collection or a map in all other forms. For
     * {@linkplain #forComputing() CPU-bound} tasks it is up to 8,192, as long as each takes microseconds. It also bounds the queue of an
     * {@linkplain #executor() executor}, which is unbounded by default.
     *
     * @throws IllegalArgumentException if {@code window} is less than 1
     */
    FanOut withWindow(int window);

    /**
     * Returns this policy with a grace period: how long a cancelled task may keep running before it is reported as stuck, to {@link
     * Observer#taskStuck} and as a warning in the log. The default is five seconds.
     *
     * @throws IllegalArgumentException if the period is not positive
     */
    FanOut withGrace(Duration grace);

    /**
     * Returns this policy with a time for cancelled tasks to clean up, for example in a {@code finally} block: after a task has consumed
     * its interrupt, the next interrupt comes when this time has passed, or up to a second later. The default is one second. Use a
     * {@linkplain Context#shielded() shield} for cleanup that may take longer.
     *
     * @throws IllegalArgumentException if the time is not positive
     */
    FanOut withCleanUpTime(Duration time);

    /** Returns this policy with a new thread for each task, so that no task sees thread-locals that another left behind. */
    FanOut threadPerTask();

    /**
     * Returns this policy for CPU-bound tasks that may run for a long time alongside other work, such as a server's requests. They run on
     * platform threads, which the operating system schedules, so that they do not starve virtual threads; short tasks also run on a few
     * virtual threads. Beyond 256 platform threads in this JVM, further tasks run on virtual threads. Starting platform threads costs time:
     * where many concurrent calls compute for less than a millisecond each, a {@linkplain #limit concurrency limit} alone is faster.
     *
     * <p>Short tasks are claimed in batches. If they turn out to block, and all running tasks are blocked, tasks that were claimed before
     * them start in excess of the concurrency limit n, so that none waits forever. At most 2n - 1 tasks run in that case.
     */
    FanOut forComputing();

    /**
     * Returns this policy without interrupts: only its {@link Context} tells a task that it is cancelled. Use it for tasks that share
     * something that an interrupt would close, such as a {@link java.nio.channels.FileChannel}.
     */
    FanOut withoutInterrupts();

    /**
     * Returns this policy with an interrupt for the block of a {@link Scope}: when a fork has failed or the deadline has passed, the block
     * is interrupted wherever it waits, as a task would be. Without this option, only Braid's own blocking calls are aborted.
     *
     * <pre>{@code
     * Page page = CALLS.withTimeout(ofSeconds(1)).interruptingBlock().scope((Scope<IOException> scope) -> get(url));
     * }</pre>
     *
     * <p>The block is interrupted once, unless a join has already thrown the cause to it, and never because of {@link Scope#cancel}. An
     * exception that the block throws after the interrupt counts as a consequence of it, and the scope throws the cause. When the call
     * returns, the interrupt has been cleared. A {@linkplain Context#shielded() shield} delays it. Calls that ignore interrupts continue,
     * such as reading from a {@link java.net.Socket} on a platform thread.
     *
     * <p>A thread cannot tell two interrupts apart: one from elsewhere that arrives between this one and the next join may be lost. Do not
     * set the interrupt flag again in the block before you throw its {@link InterruptedException}: the call would behave as if its caller
     * had been interrupted.
     */
    FanOut interruptingBlock();

    /**
     * Returns this policy with additional scoped values to propagate: each task sees them as they were bound, or unbound, in the caller at
     * the time of the call. The caller's other scoped values are not bound in tasks. A fork of a {@link Scope} sees the bindings of the
     * code that forked it: the block, a task, or a thread of your own, where none is bound unless you bind it.
     */
    FanOut withScopedValues(ScopedValue<?>... scopedValues);

    /** Returns this policy with an additional propagator, for other thread-bound state: thread-locals, a logging or a trace context. */
    FanOut withPropagator(Propagator propagator);

    /**
     * Returns this policy with a number of failures that a run tolerates. The next failure cancels the rest and is thrown, with the earlier
     * ones suppressed in it.
     *
     * <p><b>The results of {@code map}, {@code collect} and {@code stream} do not show tolerated failures:</b> the other results follow
     * each other in order without a gap, and the key of a failed task is missing from a map. Use {@code outcomes} or an {@linkplain
     * #withObserver observer} to see them.
     *
     * <p>{@code outcomes}, which tolerates all failures by default, throws once there are more than this number. In a {@link Scope} the
     * fork holds its tolerated failure and a join does not throw it; a fraction refers to the forks made before that join. {@code quorum},
     * {@code firstSuccess} and {@code race} have rules of their own, and {@code call}, {@code run} and {@code all} need every result: they
     * ignore this option. Only task failures are tolerated, not failures of an iterator, a stream or a collector.
     *
     * <p>This method, {@link #toleratingFraction} and {@link #toleratingAll} replace one another.
     *
     * @throws IllegalArgumentException if {@code failures} is negative
     */
    FanOut tolerating(int failures);

    /**
     * Returns this policy with a fraction of all tasks, rounded down, that may fail: 0.1 of 25 tasks is 2. Otherwise like
     * {@link #tolerating}. The number of tasks in an iterator or a stream is known only once it is exhausted: until then any number of
     * failures is tolerated, and if there were too many, the last one is thrown.
     *
     * @throws IllegalArgumentException if {@code fraction} is not between 0 and 1, inclusive
     */
    FanOut toleratingFraction(double fraction);

    /** Returns this policy with any number of failures tolerated, even if all tasks fail. Otherwise like {@link #tolerating}. */
    FanOut toleratingAll();

    /**
     * Returns this policy with partial results at the deadline, its own or an enclosing one: {@code outcomes} and scopes then return
     * instead of throwing. Tasks that have finished keep their outcomes; every other task is an {@link Outcome.Cancelled} with the
     * {@link DeadlineExceededException} as its cause, which {@link Fork#get} throws. Running tasks are still joined, and one that returns a
     * result nevertheless is an {@link Outcome.Success}. Tasks not yet taken from an iterator or a stream have no outcome. A scope that
     * starts after the deadline throws without running its block.
     *
     * <p>An interrupt of the caller and any other cancellation are still thrown. A caller that is itself a task, interrupted because an
     * enclosing deadline passed, gets the partial results and stays interrupted. Other forms throw as they do without this option.
     */
    FanOut withPartialOnDeadline();

    /**
     * Returns this policy with a concurrency limit for tasks that have equal keys: per host or per tenant, for example. A task whose key is
     * at its limit is deferred, and later tasks overtake it. It runs as soon as its key has a free slot, before tasks that were not
     * deferred, and in order among the tasks with the same key. Ordered results stay ordered. A policy has only one such limit, so this
     * replaces any earlier one.
     *
     * <p>Given a collection or a map, {@code map}, {@code outcomes}, {@code forEach}, {@code firstSuccess} and {@code quorum} look as far
     * ahead as it takes to find a task that can start, so the input may be sorted by key. In other cases, or if you set a
     * {@linkplain #withWindow window}, at most a window of tasks is deferred, and no more are taken while it is full.
     *
     * <p>When a run is cancelled, elements of an iterator, a stream or a channel that were deferred still reach their tasks, one at a time
     * for each key. Tasks that do not check for cancellation therefore prolong the run and do work that nobody needs. So if tasks are
     * costly, such as paid calls, add {@link #handlingUnstarted}: then none of them starts after a failure.
     *
     * <p>In {@code collect} and {@code stream} with a concurrency limit, tasks that are deferred share the window with the buffered
     * results, because these results may be waiting for those tasks.
     *
     * <p>The key function receives the task; for tasks in a map, the value; for a {@linkplain Scope#fork(Object, TaskFunction) fork}, its
     * argument. It is called once for each task, in order, by one of the run's threads at a time; so are {@code equals} and
     * {@code hashCode} of the keys. A task whose key is null has no such limit. If the function throws, the task fails with that exception;
     * if it does not accept the task's type, the task fails with a descriptive {@link ClassCastException}. Calls without a task, namely the
     * calls passed to {@code all}, {@code race} and {@link Scope#fork(TaskCallable)}, fail in the same way. The limit does not apply to
     * {@code call}, {@code run} and {@code parts}.
     *
     * @param key the key function; it must be quick, since other tasks wait for it
     * @throws IllegalArgumentException if {@code limit} is less than 1
     */
    <T> FanOut withLimitPer(Function<? super T, ? extends @Nullable Object> key, int limit);

    /**
     * Returns this policy with a function that gives each task a human-readable name: {@code withTaskNames(Order::id)}. The name appears
     * next to the task's index wherever a failure, a timeout, a deadline or a stuck task is reported, and identifies the task in reports.
     *
     * <p>Without such a function, the key of a task in a map is shown, and otherwise the task itself, if it is a string, a number, a date,
     * a path, a URI or an enum constant. Other objects are not shown, because their text may hold secrets.
     *
     * <p>As a best effort, strings and URIs are shown with {@code ***} in place of what looks like a secret: a value whose name suggests
     * one, such as {@code password=…}; 13 to 19 digits that pass the Luhn check for card numbers; and an unbroken run of 24 or more letters
     * and digits that is not plain hex. What {@code name} returns is not masked. A URI always loses its user information and query.
     *
     * <p>This option does not propagate to nested calls. To turn element text off for the whole process, set the system property
     * {@code braid.element-text} to {@code false}. If unrelated calls throw the same exception instance, its notes lose their text too.
     *
     * <p>A timeout or deadline never waits for {@code name}: the function is called after the cancelled task has finished, by the task's
     * thread or the caller's. Until then, the message of the cancellation cause lacks this text. The function should be quick, and must not
     * need a lock that the caller holds.
     *
     * <p>Messages show the first 80 characters, with control characters escaped. Thread names, span names and metric tags never contain
     * this text.
     *
     * @param name receives the same argument as the key function of {@link #withLimitPer}; returns an object whose text is shown, or null
     *     for none. It is called only when a task is reported. Tasks of another type are shown as if there were no such function
     */
    <T> FanOut withTaskNames(Function<? super T, ? extends @Nullable Object> name);

    /** Returns this policy with an additional observer. */
    FanOut withObserver(Observer observer);

    /**
     * Returns this policy with an action for discarded results: instances of {@code type} that a function has returned and that the caller
     * does not get, such as open connections when a call fails. If several types are given, the first that matches a result applies.
     *
     * <p>Each discarded result is passed to the action once, before the call returns or throws. The following are discarded:
     * <ul>
     * <li>all results of a call that throws, except those that a collector, a {@link Combiner} or the reader of a stream has received,
     * <li>the results of {@code race}, {@code firstSuccess} and {@code quorum} beyond those that are returned,
     * <li>the results that a stream's reader has not taken when the stream is closed,
     * <li>when a {@link Scope} throws: the result of its block, and the results that were never retrieved from their {@link Fork}.
     *     Retrieving one afterward throws an {@link IllegalStateException}. The scope keeps these results in memory until it finishes,
     * <li>after {@link Parts#cancelOptional()}: the results that neither the block nor a part has retrieved,
     * <li>the result of the slower attempt of a {@linkplain #withHedge hedge},
     * <li>each result that is {@linkplain Retry#onResult retried}, before the delay, so the next attempt must return another object,
     * <li>the results of a pipeline's parallel stages that {@code drop}, {@code distinct}, {@code sample} or {@code debounce} leaves out,
     *     and those that neither a function nor the sink has received when the pipeline finishes,
     * <li>the result of an {@linkplain #executor() executor}'s task whose future was cancelled, and those that {@code invokeAny} or an
     *     interrupted {@code invokeAll} does not return.
     * </ul>
     * An object that several tasks returned counts once, and is not discarded if the call returns it. A stream or a collector gets results
     * one by one: an object that it has received is discarded if another task returns it again and that result is not received.
     *
     * <p>The action runs in a {@linkplain Context#shielded() shield}, on the caller's thread or a task's, possibly on several at once. It
     * does not necessarily see the values that this policy {@linkplain #withPropagator propagates} to tasks. Its exceptions are logged and
     * have no other effect.
     */
    <R> FanOut handlingDiscarded(Class<R> type, TaskConsumer<? super R, ?> action);

    /**
     * Returns this policy with an action for tasks that have not started when their run is cancelled, such as messages that must be
     * requeued. The action receives the instances of {@code type} that the run had taken; the function is never called for them. If several
     * types are given, the first that matches a task applies.
     *
     * <p>Each such task is passed to the action once, before the call returns or throws, in order except for forks. A run has taken
     * <ul>
     * <li>all elements of a collection, and the values of a map,
     * <li>the elements that it got from an iterator, a stream or a channel: some are {@linkplain #withLimitPer deferred}, some wait for
     *     {@linkplain #withPermits permits} or a {@linkplain #withRate rate limit}. The others remain in their source,
     * <li>the arguments of a {@linkplain Scope#fork(Object, TaskFunction) scope's forks}, or the calls themselves,
     * <li>the elements that have reached a pipeline's parallel stage.
     * </ul>
     *
     * <p>Without an action for their type, elements that were taken from an iterator, a stream or a channel still reach their functions, in
     * a cancelled context. Use an action if the function does not check for cancellation and is costly, such as a paid call.
     *
     * <p>The action runs in a {@linkplain Context#shielded() shield}, on the thread of the caller or of a stream's reader. Its exceptions
     * are logged and have no other effect. On {@linkplain #on other machines}, a task counts as started once it has been sent. An
     * {@linkplain #executor() executor} returns such tasks from {@code shutdownNow()} instead.
     */
    <T> FanOut handlingUnstarted(Class<T> type, TaskConsumer<? super T, ?> action);

    /** Returns this policy such that it closes {@linkplain #handlingDiscarded discarded} results that are {@link AutoCloseable}. */
    default FanOut closingDiscarded() {
        return handlingDiscarded(AutoCloseable.class, AutoCloseable::close);
    }
}
