package dev.braid.benchmarks.adaptive;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.util.Collections.nCopies;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.benchmarks.adaptive.Server.Reply;
import dev.braid.benchmarks.adaptive.Server.Status;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs a scenario's tasks in virtual time, with four retries and exponential backoff. */
final class Batch {

    private final Scenario scenario;
    private final Server server;

    private Batch(Scenario scenario, long seed) {
        this.scenario = scenario;
        this.server = new Server(scenario, seed);
    }

    /** Returns the mean result over the seeds from 1 to {@code seeds}. Each client of each run gets a new limiter. */
    static Result measure(Scenario scenario, int seeds, Supplier<Limiter> limiters) throws Exception {
        List<Result> results = new ArrayList<>();
        for (int seed = 1; seed <= seeds; seed++) {
            var batch = new Batch(scenario, seed);
            results.add(VirtualTime.withSeed(seed).call(() -> batch.run(limiters)));
        }
        return Result.meanOf(results);
    }

    static Result measureIdeal(Scenario scenario, int seeds) throws Exception {
        return measure(scenario, seeds, () -> new Limiter.Ideal(scenario));
    }

    /** Returns the virtual time in milliseconds. */
    static double now() {
        return VirtualTime.elapsed().toNanos() / 1e6;
    }

    private Result run(Supplier<Limiter> limiters) throws InterruptedException {
        List<Integer> failed = FanOut.unlimited().map(Stream.generate(limiters).limit(scenario.clients()).toList(), this::runClient);
        return new Result(
                failed.stream().mapToInt(Integer::intValue).sum(),
                (double) server.rejections() / scenario.tasks(),
                now(),
                server.meanLatency());
    }

    /** Runs one client's share of the tasks, and returns how many of them failed. */
    private int runClient(Limiter limiter) throws InterruptedException {
        Retry retry = Retry.times(4)
                .backoff(ofMillis(scenario.timing().backoff()), 2.0)
                .jitter(0.2)
                .on(IOException.class)
                .onTimeout()
                .onResult(Status.TOO_MANY_REQUESTS::equals);
        FanOut policy = FanOut.limit(Limiter.MAX)
                .withPermits(limiter.permits())
                .withTaskTimeout(ofMillis(scenario.timing().timeout()))
                .withRetry(retry);
        var outcomes = policy.outcomes(nCopies(scenario.tasks() / scenario.clients(), "task"), _ -> limiter.call(this::request));
        return Outcomes.failures(outcomes).size();
    }

    private Status request() throws IOException, InterruptedException {
        Reply reply = server.answer(now());
        Context.sleep(ofNanos(Math.round(reply.millis() * 1e6)));
        if (reply.status() == Status.ERROR) {
            throw new IOException("500 Internal Server Error");
        }
        return reply.status();
    }
}
