package dev.braid.benchmarks.row;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofNanos;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.TaskConsumer;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.test.VirtualTime;
import io.github.bucket4j.BlockingStrategy;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.TimeMeter;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Measures how fully a batch uses a token quota. Runs in virtual time, because the batch takes over 20 minutes. */
final class TokenQuota {

    static final String BUCKET4J = "Bucket4j";

    private static final int REQUESTS_PER_MINUTE = 500;
    private static final int TOKENS_PER_MINUTE = 30_000;
    private static final int MAX_OUTPUT = 1_000;
    private static final int WORKERS = 32;

    private record Prompt(int input, int output) {

        int reserved() {
            return input + MAX_OUTPUT;
        }

        int used() {
            return input + output;
        }
    }

    private final List<Prompt> prompts;

    TokenQuota(Size size) {
        var random = new Random(7);
        this.prompts = Stream.generate(() -> randomPrompt(random)).limit(Math.max(100, size.of(600))).toList();
    }

    private static Prompt randomPrompt(Random random) {
        int input = random.nextInt(10) == 0 ? 4_000 + random.nextInt(4_000) : 100 + random.nextInt(600);
        return new Prompt(input, 50 + random.nextInt(400));
    }

    Section section() {
        double idealSeconds = 60.0 * (prompts.stream().mapToInt(Prompt::used).sum() - TOKENS_PER_MINUTE) / TOKENS_PER_MINUTE;
        return new Section(
                "A batch against a token quota",
                """
                %d workers send %d prompts, limited to %d requests and %,d tokens per minute. The simulated provider reserves a prompt's \
                input plus %,d tokens, and refunds what the answer does not use. The quota alone requires %,.0f s. A candidate that \
                exceeds it fails the benchmark. The batch runs in virtual time, so the figures compare scheduling, not CPU overhead.

                Braid uses `weighing` and `settle`. Bucket4j uses greedy refill, a blocking `consume`, and `addTokens` for refunds. \
                A refund does not shorten a wait that Bucket4j has already computed, so a second variant lets only one worker wait in it.\
                """
                        .formatted(WORKERS, prompts.size(), REQUESTS_PER_MINUTE, TOKENS_PER_MINUTE, MAX_OUTPUT, idealSeconds),
                List.of(new Row(
                        "token-quota",
                        prompts.size() + " prompts",
                        "s of virtual time",
                        Turns.ONE,
                        () -> List.of(
                                candidate(Braid.NAME, this::braid),
                                candidate(BUCKET4J, provider -> bucket4j(provider, WORKERS)),
                                candidate(BUCKET4J + ", one waiter at a time", provider -> bucket4j(provider, 1)),
                                candidate(Braid.NAME + " without settle",
                                        provider -> policy(tokenRate()).forEach(prompts, provider::ask))))));
    }

    private static Candidate candidate(String name, TaskConsumer<Provider, RuntimeException> batch) {
        return new Candidate(name, () -> VirtualTime.withSeed(1).call(() -> {
            batch.accept(new Provider());
            return VirtualTime.elapsed().toMillis() / 1e3;
        }));
    }

    private void braid(Provider provider) throws InterruptedException {
        Rate tokens = tokenRate();
        policy(tokens).forEach(prompts, prompt -> tokens.settle(provider.ask(prompt)));
    }

    private static Rate tokenRate() {
        return Rate.of(TOKENS_PER_MINUTE, ofMinutes(1)).burst(TOKENS_PER_MINUTE).weighing(Prompt::reserved);
    }

    private static FanOut policy(Rate tokens) {
        return FanOut.limit(WORKERS).withRate(Rate.slidingWindow(REQUESTS_PER_MINUTE, ofMinutes(1)), tokens);
    }

    /** Runs the batch with Bucket4j as the rate limiter. Braid still supplies the workers, so that only the rate limiter differs. */
    private void bucket4j(Provider provider, int maxWaiters) throws InterruptedException {
        Bucket requests = bucket(REQUESTS_PER_MINUTE);
        Bucket tokens = bucket(TOKENS_PER_MINUTE);
        BlockingStrategy sleep = nanos -> Context.sleep(ofNanos(nanos));
        var waiters = new Semaphore(maxWaiters, true);
        FanOut.limit(WORKERS).forEach(prompts, prompt -> {
            waiters.acquire();
            try {
                requests.asBlocking().consume(1, sleep);
                tokens.asBlocking().consume(prompt.reserved(), sleep);
            } finally {
                waiters.release();
            }
            tokens.addTokens(prompt.reserved() - provider.ask(prompt));
        });
    }

    private static Bucket bucket(int perMinute) {
        return Bucket.builder()
                .addLimit(limit -> limit.capacity(perMinute).refillGreedy(perMinute, ofMinutes(1)))
                .withCustomTimePrecision(new VirtualTimeMeter())
                .build();
    }

    private static final class VirtualTimeMeter implements TimeMeter {

        @Override
        public long currentTimeNanos() {
            return VirtualTime.elapsed().toNanos();
        }

        @Override
        public boolean isWallClockBased() {
            return false;
        }
    }

    /** Enforces the token quota independently of both libraries. Needs no lock, because virtual time runs one thread at a time. */
    private static final class Provider {

        private double tokens = TOKENS_PER_MINUTE;
        private long refilledAt;

        /** Returns the number of tokens used. */
        int ask(Prompt prompt) throws InterruptedException {
            add(-prompt.reserved());
            if (tokens < -1) { // allows for rounding
                throw new IllegalStateException("the quota was exceeded by %.0f tokens".formatted(-tokens));
            }
            Context.sleep(ofMillis(500 + 10L * prompt.output()));
            add(prompt.reserved() - prompt.used());
            return prompt.used();
        }

        private void add(int more) {
            long now = VirtualTime.elapsed().toNanos();
            double refilled = Math.min(TOKENS_PER_MINUTE, tokens + (now - refilledAt) / 60e9 * TOKENS_PER_MINUTE);
            tokens = Math.min(TOKENS_PER_MINUTE, refilled + more);
            refilledAt = now;
        }
    }
}
