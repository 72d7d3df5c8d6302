package dev.braid.benchmarks.overload;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;

import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.test.VirtualTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The workloads of the overload benchmark. Their names are unique. */
final class Workloads {

    private final List<Workload> added = new ArrayList<>();

    private Workloads() {}

    static Map<String, List<Workload>> bySection() {
        Map<String, List<Workload>> sections = new LinkedHashMap<>();
        sections.put("Uniform calls", collect(Workloads::uniform));
        sections.put("Bounded queues", collect(Workloads::bounded));
        sections.put("Many policies on one pool", collect(Workloads::manyPolicies));
        sections.put("Requests with several steps", collect(Workloads::severalSteps));
        sections.put("Retries and hedges", collect(Workloads::retriesAndHedges));
        sections.put("Executors", collect(Workloads::executors));
        sections.put("Fast and slow calls", collect(Workloads::mixed));
        sections.put("Hanging calls", collect(Workloads::hanging));
        sections.put("Users who share a limit with a batch", collect(Workloads::usersAndBatch));
        sections.put("Spikes and outages", collect(Workloads::spikes));
        sections.put("Batches with a timeout per row", collect(Workloads::batches));
        sections.put("Adaptive pools", collect(Workloads::adaptive));
        sections.put("Hard cases from a random search", collect(Workloads::hardCases));
        return sections;
    }

    static List<Workload> all() {
        return bySection().values().stream().flatMap(List::stream).toList();
    }

    static Workload named(String name) {
        return all().stream().filter(workload -> workload.name().equals(name)).findFirst().orElseThrow();
    }

    private void uniform() {
        add("constant, 2×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(100, () -> calls.run(() -> trial.constant(100)));
        });
        add("exponential, 1.2×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(60, () -> calls.run(() -> trial.exponential(100)));
        });
        add("exponential, 2×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(100, () -> calls.run(() -> trial.exponential(100)));
        });
        add("exponential, 2 permits, 0.95×", trial -> {
            FanOut calls = timedPool(2);
            trial.send(19, 0, 200, () -> calls.run(() -> trial.exponential(100)));
        });
        add("800 ms per call, 2×", trial -> {
            FanOut calls = timedPool(20);
            trial.send(50, () -> calls.run(() -> trial.constant(800)));
        });
        for (int perSecond : List.of(60, 100)) {
            add("ten exponential tasks per call, " + load(perSecond), trial -> {
                FanOut calls = timedPool(20);
                trial.send(0.4 * perSecond, 0, 20, () -> calls.forEach(nCopies(10, 100.0), trial::exponential));
            });
            add("rate, exponential, " + load(perSecond), trial -> {
                FanOut calls = timedRate();
                trial.send(perSecond, () -> calls.run(() -> trial.exponential(100)));
            });
        }
        add("sliding window of 1 min, 30 s timeout, 1.1×", trial -> {
            FanOut calls = timeout(30).withRate(Rate.slidingWindow(60, ofMinutes(1)));
            trial.send(1.1, 0, 2000, () -> calls.run(() -> trial.logNormal(4000)));
        });
    }

    private void bounded() {
        add("constant, 2×, `withMaxWaiting(10)`", trial -> {
            FanOut calls = timeout(1).withPermits(Permits.of(5).withMaxWaiting(10));
            trial.send(100, () -> calls.run(() -> trial.constant(100)));
        });
        add("exponential, 2×, `withMaxWaiting(10)`", trial -> {
            FanOut calls = timeout(1).withPermits(Permits.of(5).withMaxWaiting(10));
            trial.send(100, () -> calls.run(() -> trial.exponential(100)));
        });
        add("exponential, 2 permits, 0.95×, `withMaxWaiting(4)`", trial -> {
            FanOut calls = timeout(1).withPermits(Permits.of(2).withMaxWaiting(4));
            trial.send(19, 0, 200, () -> calls.run(() -> trial.exponential(100)));
        });
    }

    private void manyPolicies() {
        add("a policy per request, 1.5×", trial -> {
            Permits pool = Permits.of(5);
            trial.send(75, () -> FanOut.limit(8).withPermits(pool).withTimeout(ofSeconds(1)).run(() -> trial.constant(100)));
        });
        add("a policy per request, used twice, 1.5×", trial -> {
            Permits pool = Permits.of(5);
            trial.send(38, () -> query(trial, 2, FanOut.unlimited().withPermits(pool).withDeadline(VirtualTime.now().plusSeconds(1))));
        });
        add("an ID in the policy name, 1.5×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(75, () -> query(trial, 1, calls.withName("order " + trial.random().nextInt())));
        });
        add("50 policy names, 1.5×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(75, () -> query(trial, 1, calls.withName("tenant " + trial.random().nextInt(50))));
        });
        for (int count : List.of(10, 40, 100)) {
            add(count + " constant policies, 1.5×", trial -> {
                Permits pool = Permits.of(5);
                List<FanOut> policies = Stream.generate(() -> timeout(1).withPermits(pool)).limit(count).toList();
                trial.send(75, () -> query(trial, 1, policies.get(trial.random().nextInt(count))));
            });
        }
    }

    private void severalSteps() {
        add("300 ms of work after the query, 2×", trial -> {
            FanOut queries = pool(5);
            trial.send(100, () -> timeout(1).run(() -> {
                query(trial, 1, queries);
                trial.constant(300);
            }));
        });
        add("three successive queries in 2 s, 1.5×", trial -> {
            FanOut queries = pool(5);
            trial.send(25, 0, 60, () -> timeout(2).run(() -> query(trial, 3, queries)));
        });
        add("three successive queries with their own timeouts, 1.5×", trial -> {
            FanOut queries = timedPool(5);
            trial.send(25, 0, 60, () -> timeout(2).run(() -> query(trial, 3, queries)));
        });
        add("ten successive queries with their own timeouts in 5 s, 1.5×", trial -> {
            FanOut queries = timedPool(5);
            trial.send(7.5, 0, 100, () -> timeout(5).run(() -> query(trial, 10, queries)));
        });
        add("five parallel queries with their own timeouts, 1.5×", trial -> {
            FanOut queries = timedPool(5);
            trial.send(15, 0, 60, () -> timeout(2).forEach(nCopies(5, queries), policy -> query(trial, 1, policy)));
        });
        add("five parallel queries with only task timeouts, 2×", trial -> {
            Permits pool = Permits.of(5);
            FanOut requests = FanOut.unlimited().withTaskTimeout(ofSeconds(1));
            trial.send(20, 0, 60, () -> requests.forEach(nCopies(5, 100), millis -> pool.run(() -> trial.constant(millis))));
        });
        add("two pools in succession, 2×", trial -> {
            FanOut first = pool(6);
            FanOut second = pool(5);
            trial.send(100, () -> timeout(1).run(() -> {
                query(trial, 1, first);
                query(trial, 1, second);
            }));
        });
    }

    private void retriesAndHedges() {
        add("task timeouts with retries, 1.5×", trial -> {
            FanOut calls = timedPool(5).withTaskTimeout(ofMillis(300)).withRetry(Retry.times(2));
            trial.send(75, () -> calls.run(() -> trial.exponential(100)));
        });
        add("retries around the pool, with a spike", trial -> {
            Permits pool = Permits.of(5);
            FanOut calls = FanOut.unlimited().withTaskTimeout(ofSeconds(1)).withRetry(Retry.times(2));
            TaskRunnable<Exception> request = () -> calls.run(() -> pool.run(() -> trial.constant(100)));
            trial.send(40, 0, 40, request);
            trial.send(110, 5, 10, request);
        });
        add("hedges, 1.5×", trial -> {
            FanOut calls = timedPool(5).withHedge(Hedge.after(ofMillis(50)));
            trial.send(75, () -> query(trial, 1, calls));
        });
        add("hedges, with a spike", trial -> {
            FanOut calls = timedPool(5).withHedge(Hedge.after(ofMillis(30)));
            trial.send(42, 0, 60, () -> query(trial, 1, calls));
            trial.send(108, 10, 13, () -> query(trial, 1, calls));
        });
        add("rate, hedges, 2×", trial -> {
            FanOut calls = timedRate().withHedge(Hedge.after(ofMillis(50)));
            trial.send(100, () -> query(trial, 1, calls));
        });
        add("rate, hedges, with a spike", trial -> {
            FanOut calls = timedRate().withHedge(Hedge.after(ofMillis(50)));
            trial.send(40, 0, 60, () -> query(trial, 1, calls));
            trial.send(110, 10, 13, () -> query(trial, 1, calls));
        });
    }

    private void executors() {
        add("concurrency limit, only the submitter has a timeout, 1.5×", trial -> submit(trial, timeout(1), FanOut.limit(5)));
        add("permits, only the submitter has a timeout, 1.5×", trial -> submit(trial, timeout(1), pool(5)));
        add("permits, the executor has a timeout, 1.5×", trial -> submit(trial, FanOut.unlimited(), timedPool(5)));
    }

    private void mixed() {
        record Mix(int fast, int slow) {}
        for (Mix mix : List.of(new Mix(50, 60), new Mix(120, 60), new Mix(200, 100))) {
            add(mix.fast + " calls of 10 ms and " + mix.slow + " of 400 ms per second, one policy", trial -> {
                FanOut calls = timedPool(20);
                trial.send(mix.fast, () -> calls.run(() -> trial.constant(10)));
                trial.send(mix.slow, () -> calls.run(() -> trial.constant(400)));
            });
        }
        for (int perSecond : List.of(100, 250)) {
            add("10 ms and 400 ms, two policies, " + load(perSecond), trial -> {
                Permits pool = Permits.of(20);
                FanOut fast = timeout(1).withPermits(pool);
                FanOut slow = timeout(1).withPermits(pool);
                trial.send(50, () -> fast.run(() -> trial.constant(10)));
                trial.send(perSecond, () -> slow.run(() -> trial.constant(400)));
            });
        }
        add("10 ms with an ID in the policy name, and 400 ms, 2×", trial -> {
            FanOut calls = timedPool(20);
            trial.send(50, () -> calls.withName("order " + trial.random().nextInt()).run(() -> trial.constant(10)));
            trial.send(100, () -> calls.run(() -> trial.constant(400)));
        });
        add("50 ms and 150 ms, two policies, 1.3×", trial -> {
            Permits pool = Permits.of(5);
            FanOut fast = timeout(1).withPermits(pool);
            FanOut slow = timeout(1).withPermits(pool);
            trial.send(110, () -> fast.run(() -> trial.constant(50)));
            trial.send(6, () -> slow.run(() -> trial.constant(150)));
        });
        add("rate, log-normal 5 ms and 150 ms, two policies, 1.5×", trial -> {
            FanOut fast = timedRate();
            FanOut slow = fast.withName("slow");
            trial.send(30, () -> fast.run(() -> trial.logNormal(5)));
            trial.send(45, () -> slow.run(() -> trial.logNormal(150)));
        });
        add("timeouts of 1 s and 5 s, 1.4×", trial -> {
            FanOut hurried = timedPool(5);
            FanOut patient = hurried.withTimeout(ofSeconds(5));
            trial.send(30, () -> query(trial, 1, hurried));
            trial.send(40, () -> query(trial, 1, patient));
        });
        add("rate, 1 ms and 300 ms, 2×", trial -> {
            FanOut calls = timedRate();
            trial.send(100, () -> calls.run(() -> trial.constant(trial.random().nextInt(10) < 7 ? 1 : 300)));
        });
    }

    private void hanging() {
        for (int percent : List.of(10, 25, 50)) {
            add(percent + "% hang", trial -> hangPartly(trial, Permits.of(10), percent, () -> trial.constant(20)));
        }
        add("25% hang, the others are log-normal", trial -> hangPartly(trial, Permits.of(10), 25, () -> trial.logNormal(30)));
        add("partial results, one task of ten hangs", trial -> {
            FanOut calls = timedPool(20).withPartialOnDeadline();
            trial.send(25, () -> {
                var outcomes = calls.outcomes(IntStream.range(0, 10).boxed().toList(), shard -> {
                    trial.constant(shard == 9 ? 60_000 : 20);
                    return shard;
                });
                if (outcomes.stream().filter(Outcome.Success.class::isInstance).count() < 9) {
                    throw new TimeoutException("a healthy shard is missing");
                }
            });
        });
    }

    private void usersAndBatch() {
        for (int workers : List.of(16, 32, 40, 64)) {
            FanOut batch = FanOut.limit(workers);
            add("a batch of " + workers + " workers", trial -> shareWithBatch(trial, batch.withPermits(Permits.of(5))));
            add("a batch of " + workers + " workers with a deadline",
                    trial -> shareWithBatch(trial, batch.withPermits(Permits.of(5)).withTimeout(ofHours(1))));
        }
        add("rate, a batch of 36 workers", trial -> shareWithBatch(trial, FanOut.limit(36).withRate(Rate.of(50, ofSeconds(1)))));
    }

    private void spikes() {
        add("4× for 5 s, then 0.9×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(200, 0, 5, () -> calls.run(() -> trial.exponential(100)));
            trial.send(45, 5, 50, () -> calls.run(() -> trial.exponential(100)));
        });
        add("a 10 s outage, 0.9×", trial -> {
            FanOut calls = timedPool(5);
            trial.send(45, 0, 50, () -> calls.run(() -> trial.hangBetween(0, 10)));
        });
    }

    private void batches() {
        for (int workers : List.of(20, 30, 35, 40, 50)) {
            add(workers + " workers, exponential", trial -> {
                FanOut rows = timedPool(5);
                trial.batch(workers, 2000, () -> rows.run(() -> trial.exponential(100)));
            });
        }
        for (int workers : List.of(30, 40)) {
            add(workers + " workers, a 2 s outage", trial -> {
                FanOut rows = timedPool(5);
                trial.batch(workers, 2000, () -> rows.run(() -> trial.hangBetween(5, 7)));
            });
        }
        for (int workers : List.of(16, 24, 32)) {
            add(workers + " workers, 30 prompts per minute, 60 s timeout", trial -> {
                FanOut prompts = timeout(60).withRate(Rate.of(30, ofMinutes(1)));
                trial.batch(workers, 1500, () -> prompts.run(() -> trial.logNormal(8000)));
            });
        }
    }

    private void hardCases() {
        add("rate, 15 workers, three log-normal queries with their own timeouts",
                trial -> threeQueriesPerRow(trial, () -> trial.logNormal(47)));
        add("rate, 15 workers, three queries of 67 ms or 400 ms with their own timeouts",
                trial -> threeQueriesPerRow(trial, () -> trial.constant(trial.random().nextInt(10) == 0 ? 400 : 67)));
        add("60 workers, 23 ms and 280 ms, 30 policy names", trial -> {
            FanOut rows = timedPool(5);
            trial.batch(60, 2000, () -> rows.withName("tenant " + trial.random().nextInt(30))
                    .run(() -> trial.constant(trial.random().nextInt(10) < 7 ? 23 : 280)));
        });
        add("rate, users and a batch of 40 workers", trial -> shareWithBatch(trial, FanOut.limit(40).withRate(Rate.of(50, ofSeconds(1)))));
        add("exponential work after the query, 1×", trial -> {
            FanOut queries = pool(2);
            trial.send(50, 0, 50, () -> timeout(1).run(() -> {
                queries.run(() -> trial.constant(40));
                trial.exponential(100);
            }));
        });
    }

    private void adaptive() {
        for (int maxPermits : List.of(10, 40, 200)) {
            for (int percent : List.of(25, 50, 75)) {
                add("up to " + maxPermits + " permits, " + percent + "% hang",
                        trial -> hangPartly(trial, Permits.adaptive(4, maxPermits), percent, () -> trial.constant(20)));
            }
        }
        add("up to 200 permits, 50% hang, the others are log-normal",
                trial -> hangPartly(trial, Permits.adaptive(4, 200), 50, () -> trial.logNormal(100)));
        add("up to 200 permits, a 10 s outage", trial -> {
            FanOut calls = timeout(1).withPermits(Permits.adaptive(4, 200));
            trial.send(400, () -> calls.run(() -> trial.hangBetween(5, 15)));
        });
        add("the service loses capacity, 2×", trial -> loseCapacity(trial, timeout(1)));
        add("the service loses capacity, task timeouts, 2×", trial -> loseCapacity(trial, timeout(2).withTaskTimeout(ofSeconds(1))));
    }

    private static void query(Trial trial, int times, FanOut policy) throws InterruptedException {
        for (int i = 0; i < times; i++) {
            policy.run(() -> trial.constant(100));
        }
    }

    private static void threeQueriesPerRow(Trial trial, TaskRunnable<Exception> query) {
        FanOut queries = timedRate().withTimeout(ofMillis(600));
        trial.batch(15, 700, () -> timeout(1).run(() -> {
            for (int i = 0; i < 3; i++) {
                queries.run(query);
            }
        }));
    }

    private static void submit(Trial trial, FanOut submitter, FanOut policy) {
        ExecutorService executor = policy.executor();
        trial.send(75, () -> submitter.run(() -> {
            Future<?> result = executor.submit(() -> {
                trial.constant(100);
                return true;
            });
            try {
                result.get();
            } finally {
                result.cancel(true);
            }
        }));
        trial.start(() -> {
            trial.constant(35_000);
            executor.close();
        });
    }

    private static void hangPartly(Trial trial, Permits pool, int percent, TaskRunnable<Exception> healthy) {
        FanOut calls = timeout(1).withPermits(pool);
        trial.send(100 - percent, () -> calls.run(healthy));
        trial.sendUncounted(percent, 0, 30, () -> calls.run(trial::hang));
    }

    private static void shareWithBatch(Trial trial, FanOut batch) {
        FanOut users = batch.withTimeout(ofSeconds(1));
        trial.start(() -> batch.forEach(nCopies(3000, 100.0), trial::exponential));
        trial.send(10, 0, 55, () -> users.run(() -> trial.exponential(100)));
    }

    /** The pool grows for 5 seconds. After that, the service slows down if it gets more than five calls at once. */
    private static void loseCapacity(Trial trial, FanOut policy) {
        FanOut calls = policy.withPermits(Permits.adaptive(4, 200));
        var running = new AtomicInteger();
        trial.sendUncounted(500, 0, 5, () -> query(trial, 1, calls));
        trial.send(100, 5, 65, () -> calls.run(() -> {
            try {
                trial.constant(Math.max(100, 20 * running.incrementAndGet()));
            } finally {
                running.decrementAndGet();
            }
        }));
    }

    private static FanOut timeout(int seconds) {
        return FanOut.unlimited().withTimeout(ofSeconds(seconds));
    }

    private static FanOut pool(int permits) {
        return FanOut.unlimited().withPermits(Permits.of(permits));
    }

    private static FanOut timedPool(int permits) {
        return timeout(1).withPermits(Permits.of(permits));
    }

    private static FanOut timedRate() {
        return timeout(1).withRate(Rate.of(50, ofSeconds(1)));
    }

    private static String load(int perSecond) {
        return (perSecond / 50.0 + "×").replace(".0", "");
    }

    private static List<Workload> collect(Consumer<Workloads> section) {
        var workloads = new Workloads();
        section.accept(workloads);
        return List.copyOf(workloads.added);
    }

    private void add(String name, Consumer<Trial> setup) {
        added.add(new Workload(name, setup));
    }
}
