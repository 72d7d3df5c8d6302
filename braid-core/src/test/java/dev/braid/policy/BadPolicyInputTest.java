package dev.braid.policy;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import dev.braid.Scope;
import dev.braid.internal.text.Durations;
import dev.braid.support.AutoAdvancingHost;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Invalid policy settings are rejected before any task runs, with a message that gives the argument's name and value. */
@NullUnmarked
class BadPolicyInputTest {

    private static final FanOut ONE = FanOut.limit(1);
    private static final Retry RETRY = Retry.times(1);

    /** The longest possible durations. */
    private static final List<Duration> HUGE = List.of(
            ofSeconds(Long.MAX_VALUE),
            ofSeconds(Long.MAX_VALUE, 999_999_999),
            ChronoUnit.FOREVER.getDuration(),
            Duration.ofNanos(Long.MAX_VALUE),
            Duration.ofNanos(Durations.MAX_NANOS + 1));

    /**
     * Describes a method that takes a duration. {@code name} identifies the method in error messages. The {@code policy} function invokes
     * the method and returns a policy to test.
     */
    record DurationMethod(String name, Function<Duration, FanOut> policy) {

        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<DurationMethod> durationMethods() {
        return Stream.of(
                new DurationMethod("FanOut.withTimeout", ONE::withTimeout),
                new DurationMethod("FanOut.withTaskTimeout", ONE::withTaskTimeout),
                new DurationMethod("FanOut.withGrace", ONE::withGrace),
                new DurationMethod("FanOut.withCleanUpTime", ONE::withCleanUpTime),
                new DurationMethod("FanOut.withHedge", ONE::withHedge),
                new DurationMethod("Hedge.after", delay -> ONE.withHedge(Hedge.after(delay))),
                new DurationMethod("Hedge.afterP95", delay -> ONE.withHedge(Hedge.afterP95(delay))),
                new DurationMethod("Retry.decorrelated", delay -> ONE.withRetry(RETRY.decorrelated(delay, HUGE.get(1)))),
                new DurationMethod("Rate.of", period -> ONE.withRate(Rate.of(1, period))),
                new DurationMethod("Rate.of", period -> ONE.withRate(Rate.of(Integer.MAX_VALUE, period).burst(Integer.MAX_VALUE))),
                new DurationMethod("Context.remainingAtMost", time -> {
                    Context.current().remainingAtMost(time);
                    return ONE;
                }),
                new DurationMethod("Context.withTimeout", time -> {
                    Context.current().withTimeout(time).deadline();
                    return ONE;
                }));
    }

    @ParameterizedTest
    @MethodSource("durationMethods")
    void a_nonpositive_duration_is_rejected_and_the_message_includes_the_value(DurationMethod method) {
        for (Duration problems : List.of(Duration.ZERO, Duration.ofNanos(-1), ofSeconds(Long.MIN_VALUE))) {
            assertThatThrownBy(() -> method.policy.apply(problems))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith(method.name + "(" + problems)
                    .hasMessageEndingWith("must be positive");
        }
    }

    static Stream<DurationMethod> backoffMethods() {
        return Stream.of(
                new DurationMethod("Retry.backoff", delay -> ONE.withRetry(RETRY.backoff(delay))),
                new DurationMethod("Retry.backoff", delay -> ONE.withRetry(RETRY.backoff(delay, 1e300))),
                new DurationMethod("Retry.backoff", delay -> ONE.withRetry(RETRY.backoff(delay, 2, HUGE.get(1)))));
    }

    @ParameterizedTest
    @MethodSource("backoffMethods")
    void a_negative_backoff_is_rejected_and_the_message_includes_the_value(DurationMethod method) {
        for (Duration negative : List.of(Duration.ofNanos(-1), ofSeconds(Long.MIN_VALUE))) {
            assertThatThrownBy(() -> method.policy.apply(negative))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("Retry.backoff(" + negative + "): the delay must not be negative; use zero for no delay");
        }
    }

    @ParameterizedTest
    @MethodSource({"durationMethods", "backoffMethods"})
    void P4_the_longest_durations_are_accepted(DurationMethod method) throws Exception {
        for (Duration huge : HUGE) {
            FanOut policy = method.policy.apply(huge);

            assertThat(policy.map(List.of(1), task -> task)).as("%s", huge).containsExactly(1);
        }
    }

    /** The task always fails, so it goes through every backoff. {@code AutoAdvancingHost} fires each timer immediately. */
    @Test
    void P4_the_longest_backoffs_do_not_overflow() {
        for (Duration huge : HUGE) {
            var host = new AutoAdvancingHost();
            FanOut policy = ONE.withRetry(Retry.times(3).backoff(huge, 10).jitter(1)).withPermits(Permits.of(1));

            List<Outcome<Integer>> outcomes = outcomes(host, policy);

            assertThat(outcomes).singleElement().satisfies(outcome -> assertThat(outcome.attempts()).isEqualTo(4));
        }
    }

    private static List<Outcome<Integer>> outcomes(AutoAdvancingHost host, FanOut policy) {
        try {
            return host.call(() -> policy.outcomes(List.of(1), task -> {
                throw new IllegalStateException("no");
            }));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    // Null

    /** Returns a sample instance of each public class. */
    private static Map<Class<?>, Object> objects(Scope<?> scope) {
        return Map.of(
                FanOut.class, ONE,
                Context.class, Context.current(),
                CancellableContext.class, Context.current().withCancel(),
                Retry.class, RETRY,
                Hedge.class, Hedge.after(ofSeconds(1)),
                Permits.class, Permits.of(1),
                Rate.class, Rate.of(1, ofSeconds(1)),
                RetryBudget.class, RetryBudget.of(0, 1),
                Scope.class, scope,
                Propagator.class, Propagator.of(new ThreadLocal<>()));
    }

    @Test
    void each_null_argument_is_rejected_before_anything_runs_and_the_message_names_the_parameter() throws Exception {
        var ran = new AtomicInteger();
        List<String> problems = new ArrayList<>();
        List<String> checked = new ArrayList<>();
        ONE.scopeRun((Scope<RuntimeException> scope) -> objects(scope).forEach((type, object) -> {
            for (Method method : type.getMethods()) {
                if (method.getDeclaringClass() == Object.class || method.isSynthetic() || method.getName().equals("equals")) {
                    continue;
                }
                Class<?>[] parameters = method.getParameterTypes();
                for (int i = 0; i < parameters.length; i++) {
                    if (!parameters[i].isPrimitive()) {
                        checked.add(method.getName());
                        String problem = problem(method, object, i, ran);
                        if (problem != null) {
                            problems.add(type.getSimpleName() + "." + method.getName() + Arrays.toString(parameters) + ", argument " + i
                                    + ": " + problem);
                        }
                    }
                }
            }
        }));

        assertThat(problems).isEmpty();
        assertThat(ran).hasValue(0);
        assertThat(checked).hasSizeGreaterThan(100).contains("map", "withRetry", "fork", "onCancel", "sleep", "race", "call");
    }

    /**
     * Passes null as the argument at {@code index}. Returns null if the method rejects the argument and names the parameter. Otherwise
     * returns a description of the problem.
     */
    private static String problem(Method method, Object object, int index, AtomicInteger ran) {
        Object[] arguments = new Object[method.getParameterCount()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = i == index ? null : argument(method.getParameterTypes()[i], ran);
        }
        Throwable thrown = catchThrowable(() -> {
            try {
                method.setAccessible(true);
                method.invoke(Modifier.isStatic(method.getModifiers()) ? null : object, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
        if (!(thrown instanceof NullPointerException)) {
            return "takes it: " + thrown;
        }
        String message = thrown.getMessage();
        return message == null || message.startsWith("Cannot ") ? "does not name it: " + message : null;
    }

    private static Object argument(Class<?> type, AtomicInteger ran) {
        if (type == int.class) {
            return 1;
        }
        if (type == long.class) {
            return 1L;
        }
        if (type == double.class) {
            return 1.0;
        }
        Map<Class<?>, Object> known = Map.of(
                Duration.class, ofSeconds(1),
                Instant.class, Instant.EPOCH,
                String.class, "name",
                Collector.class, Collectors.counting(),
                Collection.class, List.of(1),
                Map.class, Map.of(1, 1),
                Stream.class, Stream.of(1),
                Throwable.class, new IllegalStateException());
        Object value = known.get(type);
        if (value != null) {
            return value;
        }
        if (type == Iterator.class) {
            return List.of(1).iterator();
        }
        if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        }
        if (type.isInterface() && !type.isSealed()) {
            return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, called, given) -> {
                ran.incrementAndGet();
                return null;
            });
        }
        return type == Object.class ? Integer.valueOf(1) : null;
    }

    @Test
    void a_null_element_of_an_array_is_rejected() {
        assertThatThrownBy(() -> ONE.withScopedValues(ScopedValue.newInstance(), null)).isInstanceOf(NullPointerException.class)
                .hasMessage("scopedValues[1]");
        Class<? extends Throwable> none = null;
        assertThatThrownBy(() -> RETRY.on(none)).hasMessage("type");
        assertThatThrownBy(() -> RETRY.unless(none)).hasMessage("type");
    }

    // Numbers

    @Test
    void out_of_range_numbers_are_rejected_and_the_message_states_the_allowed_range() {
        for (int weight : new int[] {0, -1, Integer.MIN_VALUE, 4}) {
            assertThatThrownBy(() -> Permits.of(3).weighing(weight))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("Permits.weighing(" + weight + "): the weight must be between 1 and 3, the largest size of the pool");
        }
        for (double none : new double[] {Double.NaN, -0.5, 1.5, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY}) {
            assertThatThrownBy(() -> RETRY.jitter(none)).hasMessage("Retry.jitter(" + none + "): the fraction must be between 0 and 1");
            assertThatThrownBy(() -> ONE.toleratingFraction(none))
                    .hasMessageStartingWith("FanOut.toleratingFraction(" + none + "): the fraction must be between 0 and 1");
            assertThatThrownBy(() -> RetryBudget.of(none, 1))
                    .hasMessageContaining("(" + none + ", 1): the fraction must be between 0 and 1");
        }
        for (int none : new int[] {0, -1, Integer.MIN_VALUE}) {
            assertThatThrownBy(() -> Rate.of(none, ofSeconds(1)))
                    .hasMessageStartingWith("Rate.of(" + none + ", PT1S): there must be at least 1");
            assertThatThrownBy(() -> Rate.of(1, ofSeconds(1)).burst(none))
                    .hasMessage("Rate.burst(" + none + "): the burst must be at least 1");
            assertThatThrownBy(() -> Permits.of(none)).hasMessage("Permits.of(" + none + "): there must be at least 1 permit");
            assertThatThrownBy(() -> ONE.withLimitPer(task -> 1, none)).hasMessageStartingWith("FanOut.withLimitPer(…, " + none + "): ");
        }
    }
}
