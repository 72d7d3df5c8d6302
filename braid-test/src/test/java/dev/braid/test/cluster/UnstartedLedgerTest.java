package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the same random program locally and on a cluster, and checks that each element that a call took has either started or come back.
 * Set {@code braid.ledger.seeds} to run more programs.
 */
class UnstartedLedgerTest {

    private static final int SEEDS = Integer.getInteger("braid.ledger.seeds", 4);
    private static final int ELEMENTS = 2_000;
    private static final Pattern LOST_TASKS = Pattern.compile("lost the member m0 with (\\d+) task");

    /** The elements for which the function was called. It is static, because members get a copy of the function. */
    private static final Set<Integer> STARTED = ConcurrentHashMap.newKeySet();

    enum Cause {
        FAILURE(IOException.class),
        DEADLINE(DeadlineExceededException.class),
        INTERRUPT(InterruptedException.class),
        EARLY_STOP(null);

        final @Nullable Class<?> exception;

        Cause(@Nullable Class<?> exception) {
            this.exception = exception;
        }
    }

    enum Form {
        MAP_OF_LIST,
        MAP,
        FOR_EACH,
        COLLECT,
        OUTCOMES,
        FIRST_SUCCESS,
        QUORUM,
        STREAM,
        PARALLEL,
        PARALLEL_UNORDERED,
        PARALLEL_PER;

        boolean isStage() {
            return compareTo(PARALLEL) >= 0;
        }

        boolean isStoppedBy(Cause cause) {
            return switch (cause) {
                case FAILURE -> this != OUTCOMES && this != FIRST_SUCCESS && this != QUORUM;
                case EARLY_STOP -> compareTo(FIRST_SUCCESS) >= 0;
                case DEADLINE, INTERRUPT -> true;
            };
        }
    }

    /** What happens to one of the members shortly before the call is stopped. */
    enum Incident { NONE, DRAIN, KILL, SLOW_NETWORK }

    static Stream<Arguments> formsAndCauses() {
        return Stream.of(Form.values())
                .flatMap(form -> Stream.of(Cause.values()).filter(form::isStoppedBy).map(cause -> Arguments.of(form, cause)));
    }

    @ParameterizedTest
    @MethodSource("formsAndCauses")
    void P3_each_element_that_was_taken_has_either_started_or_come_back(Form form, Cause cause) throws Exception {
        for (long seed = 0; seed < SEEDS; seed++) {
            long mixed = new Random((seed + " " + form + " " + cause).hashCode()).nextLong();
            VirtualTime.withSeed(seed).run(() -> new Program(form, cause, mixed).runLocally());
            VirtualTime.withSeed(seed).run(() -> new Program(form, cause, mixed).runOnCluster());
        }
    }

    private static final class Program {

        private final Form form;
        private final Cause cause;
        private final Random random;
        private final boolean hasAction;
        private final int stopMillis;
        private final RemoteFunction<Integer, Integer, Exception> function;
        private final FanOut policy;
        private final AtomicInteger taken = new AtomicInteger();
        private final List<Object> returned = new CopyOnWriteArrayList<>();

        Program(Form form, Cause cause, long seed) {
            this.form = form;
            this.cause = cause;
            this.random = new Random(seed);
            // Only an action can receive the elements of a collection, or those of a call that throws nothing.
            this.hasAction = random.nextBoolean() || form == Form.MAP_OF_LIST || cause == Cause.EARLY_STOP;
            this.stopMillis = 1 + random.nextInt(200);
            boolean retries = random.nextInt(3) == 0;
            this.function = function(cause == Cause.FAILURE ? random.nextInt(40) : -1, retries,
                    form == Form.FIRST_SUCCESS && cause != Cause.EARLY_STOP);
            this.policy = policy(retries);
        }

        private static RemoteFunction<Integer, Integer, Exception> function(int bad, boolean isFlaky, boolean alwaysFails) {
            return number -> {
                boolean isFirstAttempt = STARTED.add(number);
                Context.sleep(ofMillis(10 + number * 7L % 20));
                if (alwaysFails || number == bad || (isFlaky && isFirstAttempt && number % 3 == 0)) {
                    throw new IOException("element " + number);
                }
                return number;
            };
        }

        private FanOut policy(boolean retries) {
            FanOut chosen = FanOut.limit(2 + random.nextInt(30));
            chosen = hasAction ? chosen.handlingUnstarted(Integer.class, returned::add) : chosen;
            chosen = retries ? chosen.withRetry(Retry.times(3)) : chosen;
            chosen = cause == Cause.DEADLINE && !form.isStage() ? chosen.withTimeout(ofMillis(stopMillis)) : chosen;
            chosen = form == Form.OUTCOMES && random.nextBoolean() ? chosen.withPartialOnDeadline() : chosen;
            return switch (random.nextInt(7)) {
                case 0 -> chosen.withHedge(ofMillis(15));
                case 1 -> chosen.withPermits(Permits.of(5));
                case 2 -> chosen.withRate(Rate.of(1, ofMillis(3)));
                case 3 -> form == Form.PARALLEL_PER ? chosen : chosen.withLimitPer((Integer number) -> number % 7, 1);
                case 4 -> chosen.withoutInterrupts();
                default -> chosen;
            };
        }

        void runLocally() throws Exception {
            List<Integer> missing = run(null);

            if (hasAction || !form.isStage()) { // a local stage keeps elements for the exception only if it has limits
                assertThat(missing).as("lost by the local call with %s", policy).isEmpty();
            }
        }

        void runOnCluster() throws Exception {
            TestCluster cluster = Members.numbered(2, MemberProfile.ofSlots(1 + random.nextInt(3)).withResource("gpu", 2));
            RemoteFanOut remote = switch (random.nextInt(6)) {
                case 0 -> policy.on(cluster).withResource("gpu", 1);
                case 1 -> policy.on(cluster).withSharedLimit("api", 3);
                case 2 -> policy.on(cluster).withAffinity((Integer number) -> number / 5);
                default -> policy.on(cluster);
            };
            Incident incident = List.of(Incident.values()).get(random.nextInt(Incident.values().length));
            Thread trouble = after(random.nextInt(stopMillis), () -> {
                switch (incident) {
                    case NONE -> {}
                    case DRAIN -> cluster.drain("m0", ofMinutes(1));
                    case KILL -> cluster.kill("m0");
                    case SLOW_NETWORK -> cluster.slow("m0", 20_000);
                }
            });

            List<Integer> missing = new ArrayList<>();
            List<String> warnings = LogLines.record(() -> missing.addAll(run(remote)));

            trouble.join();
            // A lost member's tasks count as started. A drained member is lost too, if it leaves while a task is in transit.
            int unknown = LOST_TASKS.matcher(String.join("\n", warnings)).results().mapToInt(lost -> Integer.parseInt(lost.group(1))).sum();
            assertThat(missing).as("lost by %s after the incident %s", remote, incident).hasSizeLessThanOrEqualTo(unknown);
            Context.sleep(ofMinutes(1));
            assertThat(returned).as("started after the call").noneMatch(STARTED::contains);
        }

        /** Returns the elements that were taken, but have neither started nor come back. */
        private List<Integer> run(@Nullable RemoteFanOut remote) throws InterruptedException {
            STARTED.clear();
            Thread caller = Thread.currentThread();
            Thread interrupter = after(cause == Cause.INTERRUPT ? stopMillis : 0, cause == Cause.INTERRUPT ? caller::interrupt : () -> {});

            Throwable thrown = catchThrowable(() -> call(remote));

            boolean _ = Thread.interrupted();
            interrupter.join();
            if (cause.exception == null) {
                assertThat(thrown).isNull();
            } else {
                assertThat(Stream.of(thrown, thrown.getCause())).as("%s", thrown).anyMatch(cause.exception::isInstance);
                assertThat(hasAction ? FanOut.unstarted(thrown) : returned).isEmpty();
                returned.addAll(FanOut.unstarted(thrown));
            }
            assertThat(returned).doesNotHaveDuplicates().noneMatch(STARTED::contains);
            List<Integer> missing = new ArrayList<>(numbers(form == Form.MAP_OF_LIST ? ELEMENTS : taken.get()));
            missing.removeAll(STARTED);
            missing.removeAll(Set.copyOf(returned));
            return missing;
        }

        private void call(@Nullable RemoteFanOut remote) throws Throwable {
            Iterator<Integer> input = Stream.generate(taken::getAndIncrement).limit(ELEMENTS).iterator();
            int wanted = cause == Cause.EARLY_STOP ? 1 + stopMillis / 10 : ELEMENTS;
            switch (form) {
                case MAP_OF_LIST ->
                    ignore(remote == null ? policy.map(numbers(ELEMENTS), function) : remote.map(numbers(ELEMENTS), function));
                case MAP -> ignore(remote == null ? policy.map(input, function) : remote.map(input, function));
                case FOR_EACH -> forEach(remote, input, function);
                case COLLECT -> ignore(remote == null
                        ? policy.collect(input, function, Collectors.counting())
                        : remote.collect(input, function, Collectors.counting()));
                case OUTCOMES -> throwCancellation(remote == null ? policy.outcomes(input, function) : remote.outcomes(input, function));
                case FIRST_SUCCESS -> ignore(remote == null ? policy.firstSuccess(input, function) : remote.firstSuccess(input, function));
                case QUORUM -> ignore(remote == null ? policy.quorum(wanted, input, function) : remote.quorum(wanted, input, function));
                case STREAM -> {
                    try (Stream<Integer> results = remote == null ? policy.stream(input, function) : remote.stream(input, function)) {
                        ignore(results.limit(wanted).toList());
                    }
                }
                case PARALLEL, PARALLEL_UNORDERED, PARALLEL_PER -> {
                    Pipeline<Integer> results = stage(remote, Pipeline.from(input));
                    Pipeline<Integer> taking = cause == Cause.EARLY_STOP || random.nextBoolean() ? results.take(wanted) : results;
                    ignore((cause == Cause.DEADLINE ? taking.under(FanOut.limit(1).withTimeout(ofMillis(stopMillis))) : taking).toList());
                }
            }
        }

        private void forEach(@Nullable RemoteFanOut remote, Iterator<Integer> input, RemoteFunction<Integer, Integer, Exception> action)
                throws Exception {
            if (remote == null) {
                policy.forEach(input, action::apply);
            } else {
                remote.forEach(input, number -> ignore(action.apply(number)));
            }
        }

        private Pipeline<Integer> stage(@Nullable RemoteFanOut remote, Pipeline<Integer> input) {
            return switch (form) {
                case PARALLEL -> remote == null ? input.parallel(policy, function) : input.parallel(remote, function);
                case PARALLEL_PER -> remote == null
                        ? input.parallelPer(number -> number % 7, policy, function)
                        : input.parallelPer(number -> number % 7, remote, function);
                default -> remote == null ? input.parallelUnordered(policy, function) : input.parallelUnordered(remote, function);
            };
        }

        private static void throwCancellation(List<Outcome<Integer>> outcomes) throws Throwable {
            for (Outcome<Integer> outcome : outcomes) {
                if (outcome instanceof Outcome.Cancelled<Integer> cancelled) {
                    throw cancelled.cause();
                }
            }
            throw new DeadlineExceededException("every task that was taken has finished");
        }

        private static void ignore(Object result) {
            assertThat(result).isNotNull();
        }

        private static Thread after(int millis, TaskRunnable<RuntimeException> action) {
            Thread thread = VirtualTime.threads().newThread(() -> {
                try {
                    Context.sleep(ofMillis(millis));
                    action.run();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            });
            thread.start();
            return thread;
        }
    }
}
