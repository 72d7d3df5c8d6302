package dev.braid.benchmarks.peer;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeExecutor;
import dev.failsafe.RetryPolicy;
import dev.failsafe.Timeout;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadConfig;
import java.time.Duration;
import java.util.List;

/**
 * Ways to protect a service call. Each method returns Braid, followed by what a team would otherwise write for the same protection. Every
 * call has a timeout, and retries allow three attempts in total, which is the default in Resilience4j and Failsafe.
 *
 * @param callTimeout the timeout of a whole call
 */
public record Protections(Duration callTimeout) {

    public static final String RESILIENCE4J = "StructuredTaskScope with Resilience4j";
    public static final String FAILSAFE = "StructuredTaskScope with Failsafe";
    public static final String NESTED_SCOPES = "nested StructuredTaskScopes";

    /** The result that replaces a failed optional part. */
    static final int FALLBACK = -1;

    public List<Peer> timeout() {
        return List.of(new Braid(timed()), Preview.timedScope(callTimeout));
    }

    public List<Peer> retriesAndPermits(int permits) {
        var retry = io.github.resilience4j.retry.Retry.ofDefaults("service");
        var bulkhead = Bulkhead.of("service", BulkheadConfig.custom().maxConcurrentCalls(permits).maxWaitDuration(callTimeout).build());
        return List.of(
                new Braid(retrying(permits)),
                scope(RESILIENCE4J, (body, task) -> retry.executeCallable(() -> bulkhead.executeCallable(() -> body.apply(task)))));
    }

    public List<Peer> retriesPermitsAndTaskTimeout(int permits, Duration taskTimeout) {
        FailsafeExecutor<Integer> failsafe = Failsafe.with(List.of(
                RetryPolicy.<Integer>ofDefaults(),
                dev.failsafe.Bulkhead.<Integer>of(permits),
                Timeout.<Integer>builder(taskTimeout).withInterrupt().build()));
        return List.of(
                new Braid(retrying(permits).withTaskTimeout(taskTimeout)),
                scope(FAILSAFE, (body, task) -> failsafe.get(() -> body.apply(task))));
    }

    public List<Peer> hedge(Duration delay) {
        return List.of(new Braid(timed().withHedge(delay)), scope(NESTED_SCOPES, Preview.scopeHedge(delay)));
    }

    /** The peers accept only the tasks 0 to 4. The first two are required, and the others are optional. */
    public List<Peer> parts() {
        return List.of(new FiveParts(timed()), scope(Preview.TASK_SCOPE, (body, task) -> {
            try {
                return body.apply(task);
            } catch (Exception e) {
                if (task < 2) {
                    throw e;
                }
                return FALLBACK;
            }
        }));
    }

    private FanOut timed() {
        return FanOut.limit(8).withTimeout(callTimeout);
    }

    private FanOut retrying(int permits) {
        return timed().withRetry(Retry.times(2)).withPermits(Permits.of(permits));
    }

    private Peer scope(String name, DecoratedPeer.Decorator decorator) {
        return new DecoratedPeer(name, Preview.timedScope(callTimeout), decorator);
    }

    private record FiveParts(FanOut policy) implements Peer {

        @Override
        public String name() {
            return Braid.NAME;
        }

        @Override
        public List<Integer> map(List<Integer> tasks, Body body) throws Exception {
            return policy.parts(page -> {
                var product = page.required("product", () -> body.apply(tasks.get(0)));
                var price = page.required("price", () -> body.apply(tasks.get(1)));
                var stock = page.optional("stock", () -> body.apply(tasks.get(2)));
                var reviews = page.optional("reviews", () -> body.apply(tasks.get(3)));
                var offers = page.optional("offers", () -> body.apply(tasks.get(4)));
                return List.of(product.get(), price.get(), stock.or(FALLBACK), reviews.or(FALLBACK), offers.or(FALLBACK));
            });
        }
    }
}
