package dev.braid.benchmarks.adaptive;

import static java.util.concurrent.TimeUnit.DAYS;

import com.netflix.concurrency.limits.Limit;
import com.netflix.concurrency.limits.limit.AIMDLimit;
import com.netflix.concurrency.limits.limit.Gradient2Limit;
import com.netflix.concurrency.limits.limit.GradientLimit;
import com.netflix.concurrency.limits.limit.VegasLimit;
import com.netflix.concurrency.limits.limit.WindowedLimit;
import dev.braid.Permits;
import dev.braid.TaskCallable;
import dev.braid.benchmarks.adaptive.Server.Status;
import dev.braid.test.VirtualTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** One client's concurrency limit. All candidates enforce their limit with Braid's permits, so they differ only in how they set it. */
sealed interface Limiter {

    int MIN = 2;
    int MAX = 200;

    Permits permits();

    /** Makes a call. The caller holds a permit. */
    Status call(TaskCallable<Status, Exception> request) throws Exception;

    /** Braid's adaptive permits. */
    record Adaptive(Permits permits) implements Limiter {

        Adaptive() {
            this(Permits.adaptive(MIN, MAX));
        }

        @Override
        public Status call(TaskCallable<Status, Exception> request) throws Exception {
            return request.call();
        }
    }

    /** A limit that knows the server's capacity, and follows it when it changes. */
    record Ideal(Permits permits, Scenario scenario) implements Limiter {

        Ideal(Scenario scenario) {
            this(Permits.of(scenario.idealLimit(0)), scenario);
        }

        @Override
        public Status call(TaskCallable<Status, Exception> request) throws Exception {
            permits.resize(scenario.idealLimit(Batch.now()));
            return request.call();
        }
    }

    /** An algorithm from Netflix's concurrency-limits. Like Braid, it is told of every failure, but not of the cause. */
    record Netflix(Permits permits, Limit limit) implements Limiter {

        /** The library's default initial limit. */
        private static final int INITIAL = 20;

        Netflix(Limit limit) {
            this(Permits.of(limit.getLimit()), limit);
        }

        /** Returns the compared settings by name. Options that are not shown have their default values. */
        static Map<String, Supplier<Limit>> settings() {
            Map<String, Supplier<Limit>> settings = new LinkedHashMap<>();
            settings.put("AIMD 0.9", () -> aimd(0.9));
            settings.put("AIMD 0.5", () -> aimd(0.5));
            settings.put("windowed AIMD 0.9", () -> WindowedLimit.newBuilder().build(aimd(0.9)));
            settings.put("Vegas", Netflix::vegas);
            settings.put("windowed Vegas", () -> WindowedLimit.newBuilder().build(vegas()));
            settings.put("Gradient", () -> GradientLimit.newBuilder().initialLimit(INITIAL).minLimit(MIN).maxConcurrency(MAX).build());
            settings.put("Gradient2", () -> Gradient2Limit.newBuilder().initialLimit(INITIAL).minLimit(MIN).maxConcurrency(MAX).build());
            return settings;
        }

        /** By default, AIMD counts a call that takes more than 5 seconds as dropped, which would not suit the slow servers. */
        private static Limit aimd(double backoffRatio) {
            return AIMDLimit.newBuilder()
                    .initialLimit(INITIAL)
                    .minLimit(MIN)
                    .maxLimit(MAX)
                    .backoffRatio(backoffRatio)
                    .timeout(1, DAYS)
                    .build();
        }

        private static Limit vegas() {
            return VegasLimit.newBuilder().initialLimit(INITIAL).maxConcurrency(MAX).build();
        }

        @Override
        public Status call(TaskCallable<Status, Exception> request) throws Exception {
            long start = VirtualTime.elapsed().toNanos();
            int inFlight = permits.inUse();
            Status status = Status.ERROR;
            try {
                status = request.call();
                return status;
            } finally {
                limit.onSample(start, VirtualTime.elapsed().toNanos() - start, inFlight, status != Status.OK);
                permits.resize(Math.clamp(limit.getLimit(), MIN, MAX));
            }
        }
    }
}
