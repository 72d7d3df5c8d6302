package dev.braid;

import dev.braid.internal.attempt.AttemptAccess;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.limit.Cost;
import dev.braid.internal.limit.PermitContext;
import dev.braid.internal.limit.PermitPool;
import dev.braid.internal.limit.PermitRequest;
import dev.braid.internal.plan.LimitOrder;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A pool of permits that many runs share, such as one for the connections to a database: each attempt waits for a permit. Create one as a
 * constant, and give it to each {@link FanOut#withPermits policy} that uses the resource. Thread-safe.
 *
 * <pre>{@code
 * static final Permits DATABASE = Permits.of(20).withName("database");
 * static final FanOut LOOKUPS = FanOut.limit(64).withPermits(DATABASE);
 * static final FanOut REPORTS = FanOut.limit(4).withPermits(DATABASE.weighing(5));
 * }</pre>
 *
 * <p>Fair: permits are granted in the order of the requests, and a small request does not overtake a large one that waits. A wait ends when
 * its context is cancelled or its thread interrupted; it has then taken no permit, and the next request gets its turn. If a permit is
 * granted at the same moment, it is returned to the pool.
 *
 * <p><b>Overload</b> is the one exception to that order. While attempts are missing their deadlines, the pool skips waiters that have too
 * little time left to finish, so that its permits go to those that can. A skipped attempt keeps waiting until its deadline, and one without
 * a deadline is never skipped. To fail fast instead, {@linkplain #withMaxWaiting bound the queue}.
 *
 * <p>Code that holds permits must not wait for code that needs permits of the same pool: otherwise each could hold some and wait for more,
 * a deadlock. So a run under the same permits, called by a task that holds some, is rejected with an {@link IllegalStateException}, as is
 * {@link #call}; {@link #tryCall} does not wait, so it is allowed. Braid sees this by the {@link Context}, so not in threads that a task
 * starts by itself, nor in a {@linkplain Context#detached() detached} context.
 */
public final class Permits {

    private final PermitRequest request;

    static {
        AttemptAccess.PERMITS.provide(permits -> permits.request);
        LimitOrder.POOL_ID.provide(permits -> permits.request.pool().id());
    }

    private Permits(PermitRequest request) {
        this.request = request;
    }

    /**
     * Returns a new pool of {@code permits} permits, of which each attempt takes one.
     *
     * @throws IllegalArgumentException if {@code permits} is less than 1
     */
    public static Permits of(int permits) {
        if (permits < 1) {
            throw new IllegalArgumentException("Permits.of(" + permits + "): there must be at least 1 permit");
        }
        return new Permits(PermitRequest.of(new PermitPool(permits)));
    }

    /**
     * Returns a new pool that finds its own size, from {@code least} to {@code most}, by the latencies of the attempts and calls that hold
     * its permits. It begins with {@code least}, grows as long as more attempts make the service no slower, and shrinks when they queue
     * there. For a service whose capacity is unknown or changes, and which is used mainly through these permits. The size first changes
     * after 16 attempts, so a {@code least} close to what the service can always handle saves time.
     *
     * <p>The latency is the time for which an attempt holds its permits, including its wait for a {@linkplain FanOut#withRate rate}.
     * Attempts that fail or time out make the pool shrink, and so do results that {@link Retry#onResult} rejects; cancelled attempts do
     * not count. A pool that is not used up does not grow. After every 50 changes, and when the size has halved, the pool works at half of
     * its size for a moment, to measure the latency without a queue.
     *
     * <p>The size follows the gradient rule of <a
     * href="https://www.envoyproxy.io/docs/envoy/latest/configuration/http/http_filters/adaptive_concurrency_filter">Envoy</a> and
     * Netflix's <a href="https://github.com/Netflix/concurrency-limits">concurrency-limits</a>, which stems from TCP Vegas (Brakmo and
     * Peterson, 1995).
     *
     * @throws IllegalArgumentException if {@code least} is less than 1, or more than {@code most}
     */
    public static Permits adaptive(int least, int most) {
        if (least < 1 || least > most) {
            throw new IllegalArgumentException("Permits.adaptive(" + least + ", " + most
                    + "): the minimum must be at least 1 and must not exceed the maximum");
        }
        return new Permits(PermitRequest.of(PermitPool.adaptive(least, most)));
    }

    /**
     * Returns the same pool with a name for messages.
     *
     * @throws IllegalArgumentException if the name is blank
     */
    public Permits withName(String name) {
        if (Objects.requireNonNull(name, "name").isBlank()) {
            throw new IllegalArgumentException("Permits.withName(\"" + name + "\"): the name must not be blank");
        }
        return new Permits(request.withName(name));
    }

    /**
     * Returns the same pool, of which each attempt takes {@code weight} permits at once.
     *
     * @throws IllegalArgumentException if {@code weight} is less than 1, or more than the largest {@linkplain #total() size} that the pool
     *     has had, or may find if it is {@linkplain #adaptive adaptive}
     */
    public Permits weighing(int weight) {
        int largest = request.pool().largest();
        if (weight < 1 || weight > largest) {
            throw new IllegalArgumentException(
                    "Permits.weighing(" + weight + "): the weight must be between 1 and " + largest + ", the largest size of the pool");
        }
        return new Permits(request.withCost(new Cost.Fixed(weight)));
    }

    /**
     * Returns the same pool with a cost per task, which replaces any earlier weight: each attempt takes as many permits as {@code cost}
     * returns. An attempt that costs 0 never waits, and one that costs more than the whole pool runs alone.
     *
     * <pre>{@code
     * static final Permits MEMORY = Permits.of(500_000_000).weighing(Blob::size);
     * }</pre>
     *
     * @param cost called before each attempt with the task's element; for tasks in a map, with the value; for a fork, with its argument.
     *     Calls that have no element, such as {@link #call} and {@link FanOut#parts}, need a function that ignores its argument. If the
     *     function throws or returns a negative number, the attempt fails
     */
    public <T> Permits weighing(ToLongFunction<? super T> cost) {
        return new Permits(request.withCost(Cost.computedBy(cost, "Permits.weighing")));
    }

    /**
     * Returns the same pool with load shedding: an attempt that would have to wait while {@code attempts} others are waiting fails at once
     * with a {@link QueueFullException}. All waiters of the pool count, but only users of the returned object are rejected.
     *
     * @throws IllegalArgumentException if {@code attempts} is negative
     */
    public Permits withMaxWaiting(int attempts) {
        if (attempts < 0) {
            throw new IllegalArgumentException("Permits.withMaxWaiting(" + attempts
                    + "): the bound must not be negative; use 0 to reject every attempt that would have to wait");
        }
        return new Permits(request.withMaxWaiting(attempts));
    }

    /**
     * Changes the size of the pool, for all who use it. If there are more permits, waiting requests get them at once. If there are fewer,
     * running attempts keep theirs, and nothing new begins until enough have been returned. An attempt whose {@linkplain #weighing weight}
     * exceeds the new size runs alone. Does not block.
     *
     * @throws IllegalArgumentException if {@code permits} is less than 1
     * @throws IllegalStateException if this pool is {@linkplain #adaptive adaptive}
     */
    public void resize(int permits) {
        if (permits < 1) {
            throw new IllegalArgumentException("Permits.resize(" + permits + "): there must be at least 1 permit");
        }
        if (request.pool().isAdaptive()) {
            throw new IllegalStateException("Permits.resize(" + permits + "): " + this
                    + " are adaptive and cannot be resized; use Permits.of to set the size yourself");
        }
        request.pool().resize(permits);
    }

    /** Returns the size of the pool. */
    public int total() {
        return request.pool().total();
    }

    /** Returns how many permits are taken at the moment; more than {@link #total()} for a while if the pool has become smaller. */
    public int inUse() {
        return request.pool().held();
    }

    /** Returns how many permits are free at the moment. */
    public int available() {
        return request.pool().free();
    }

    /** Returns how many attempts and calls are waiting for permits at the moment. */
    public int waiting() {
        return request.pool().waiting();
    }

    /** Returns how many attempts and calls this pool has skipped under overload. One counts when it gives up without its permits. */
    public long skipped() {
        return request.pool().skipped();
    }

    /** Returns how many attempts and calls this pool has rejected because its queue was {@linkplain #withMaxWaiting full}. */
    public long rejected() {
        return request.pool().rejected();
    }

    /**
     * Waits for permits, runs {@code block} in the calling thread, and returns the permits.
     *
     * @throws IllegalStateException if the calling code already holds permits of this pool
     * @throws QueueFullException if {@linkplain #withMaxWaiting too many} are waiting
     * @throws DeadlineExceededException if the deadline passed before the block began
     * @throws CancelledException if the context was cancelled otherwise before the block began
     * @throws InterruptedException if the calling thread was interrupted before the block began
     */
    public <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        return callWith(acquire(block), block);
    }

    private PermitContext acquire(Object block) throws InterruptedException {
        Objects.requireNonNull(block, "block");
        ContextNode context = CurrentContext.node();
        request.requireNoneHeld(context);
        return request.acquire(context, block, block.getClass()); // without a policy, durations are estimated per call site
    }

    private static <R extends @Nullable Object, X extends Exception> R callWith(PermitContext held, TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        try {
            R result = held.<R, X>call(block);
            held.setSucceeded();
            return result;
        } finally {
            held.close();
        }
    }

    /** Like {@link #call}, without a result. */
    public <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        TaskCallable<@Nullable Object, X> withoutResult = () -> {
            block.run();
            return null;
        };
        Permits.<@Nullable Object, X>callWith(acquire(block), withoutResult);
    }

    /**
     * Runs {@code block} in the calling thread, with permits, if enough are free and no request is waiting; otherwise runs {@code
     * otherwise}, without permits. Because this never waits for permits, code that already holds some may call it.
     *
     * @throws X1 the exception of {@code block}
     * @throws X2 the exception of {@code otherwise}
     * @throws DeadlineExceededException if the deadline passed before the call
     * @throws CancelledException if the context was cancelled otherwise before the call
     * @throws InterruptedException if the calling thread was interrupted before the call
     */
    public <R extends @Nullable Object, X1 extends Exception, X2 extends Exception> R tryCall(
            TaskCallable<? extends R, ? extends X1> block, TaskCallable<? extends R, ? extends X2> otherwise)
            throws X1, X2, InterruptedException {
        Objects.requireNonNull(block, "block");
        Objects.requireNonNull(otherwise, "otherwise");
        PermitContext held = request.tryAcquire(CurrentContext.node(), block);
        return held == null ? otherwise.call() : callWith(held, block);
    }

    /** Like {@link #tryCall}, without a result; returns whether the block was run. */
    public <X extends Exception> boolean tryRun(TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        return this.<Boolean, X, RuntimeException>tryCall(
                () -> {
                    block.run();
                    return true;
                },
                () -> false);
    }

    @Override
    public String toString() {
        return request.toString();
    }
}
