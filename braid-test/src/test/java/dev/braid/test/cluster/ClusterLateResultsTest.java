package dev.braid.test.cluster;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what becomes of a result that a task returns after its cancellation, on a cluster and in a local call. */
class ClusterLateResultsTest {

    private static final int SMALL = 10;
    private static final int LARGE = 1 << 20;

    /** Counts the calls of a {@link Task}. It is static, because members get a copy of the function. */
    private static final AtomicInteger ATTEMPTS = new AtomicInteger();

    /** How a task reacts to its cancellation, which arrives within two seconds. */
    enum Task {
        CUT_SHORT,
        FALLS_BACK,
        PAYS_IN_A_SHIELD,
        THROWS_AFTER_A_SHIELD;

        byte[] call(int size) throws InterruptedException {
            ATTEMPTS.incrementAndGet();
            try {
                if (this == PAYS_IN_A_SHIELD || this == THROWS_AFTER_A_SHIELD) {
                    Context.shielded().run(() -> Context.sleep(ofSeconds(3)));
                }
                if (this != PAYS_IN_A_SHIELD) {
                    Context.sleep(ofHours(1));
                }
            } catch (InterruptedException e) {
                if (this == THROWS_AFTER_A_SHIELD) {
                    throw e;
                }
                if (this == CUT_SHORT) {
                    Thread.currentThread().interrupt();
                }
            }
            return new byte[size];
        }
    }

    enum Rule {
        DEFAULT,
        KEEPING,
        DISCARDING;

        FanOut policy() {
            FanOut policy = FanOut.limit(4);
            return this == DEFAULT ? policy : this == KEEPING ? policy.keepingLateResults() : policy.discardingLateResults();
        }
    }

    enum Cause { DEADLINE, DEADLINE_WITH_PARTIAL_RESULTS, TASK_TIMEOUT, FAILURE, LOST_RACE }

    static Stream<Arguments> programs() {
        return Stream.of(Cause.values()).flatMap(cause -> Stream.of(Rule.values()).map(rule -> Arguments.of(cause, rule)));
    }

    @ParameterizedTest
    @MethodSource("programs")
    void P6_a_late_result_has_the_same_fate_as_in_a_local_call(Cause cause, Rule rule) throws Exception {
        for (Task task : Task.values()) {
            for (int size : List.of(SMALL, LARGE)) {
                for (boolean hasHandler : List.of(false, true)) {
                    VirtualTime.explore(2, () -> {
                        List<Integer> discarded = new CopyOnWriteArrayList<>();
                        FanOut plain = rule.policy();
                        FanOut policy = hasHandler ? plain.handlingDiscarded(byte[].class, bytes -> discarded.add(bytes.length)) : plain;
                        String local = run(cause, policy, null, task, size) + ", discarded " + sorted(discarded);
                        discarded.clear();

                        String remote = run(cause, policy, TestCluster.of("a"), task, size) + ", discarded " + sorted(discarded);

                        assertThat(remote).as("%s, %d bytes, %s", task, size, policy).isEqualTo(local);
                    });
                }
            }
        }
    }

    /** Runs {@code task} as element 0, and describes the call's outcome. Element 1 fails the call or wins the race. */
    private static String run(Cause cause, FanOut policy, @Nullable TestCluster cluster, Task task, int size) {
        RemoteFunction<Integer, byte[], Exception> function = number -> {
            if (number == 0) {
                return task.call(size);
            }
            Context.sleep(ofSeconds(1));
            if (cause == Cause.FAILURE) {
                throw new IOException("disk full");
            }
            return new byte[0];
        };
        FanOut timed = switch (cause) {
            case DEADLINE -> policy.withTimeout(ofSeconds(2));
            case DEADLINE_WITH_PARTIAL_RESULTS -> policy.withTimeout(ofSeconds(2)).withPartialOnDeadline();
            case TASK_TIMEOUT -> policy.withTaskTimeout(ofSeconds(2));
            case FAILURE, LOST_RACE -> policy;
        };
        List<Integer> both = List.of(0, 1);
        try {
            return describe(switch (cause) {
                case DEADLINE_WITH_PARTIAL_RESULTS ->
                    (cluster == null ? timed.outcomes(both, function) : timed.on(cluster).outcomes(both, function)).getFirst();
                case LOST_RACE -> cluster == null ? timed.firstSuccess(both, function) : timed.on(cluster).firstSuccess(both, function);
                default -> (cluster == null ? timed.map(both, function) : timed.on(cluster).map(both, function)).getFirst();
            });
        } catch (Exception e) {
            return describe(e);
        }
    }

    private static List<Integer> sorted(List<Integer> sizes) {
        return sizes.stream().sorted().toList();
    }

    private static String describe(Object outcome) {
        return switch (outcome) {
            case byte[] bytes -> bytes.length + " bytes";
            case Outcome.Success<?>(byte[] bytes, _) -> describe(bytes);
            default -> outcome.getClass().getSimpleName();
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"PAYS_IN_A_SHIELD", "THROWS_AFTER_A_SHIELD"})
    void a_local_attempt_whose_timeout_expired_in_a_shield_on_a_member_is_not_retried(Task task) throws Exception {
        FanOut retrying = FanOut.limit(1).withTaskTimeout(ofSeconds(2)).withRetry(Retry.times(3));
        for (FanOut nested : List.of(FanOut.limit(2), FanOut.limit(2).withHedge(ofHours(1)))) {
            VirtualTime.explore(3, () -> {
                ATTEMPTS.set(0);
                TestCluster cluster = TestCluster.of("a");

                Throwable thrown = catchThrowable(() -> retrying.run(() -> {
                    nested.on(cluster).forEach(List.of(SMALL), size -> task.call(size));
                    Context.sleep(ofHours(1));
                }));

                assertThat(ATTEMPTS).as("payments before %s", thrown).hasValue(1);
            });
        }
    }
}
