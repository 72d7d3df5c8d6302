package dev.braid.spec;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.TaskFunction;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A combination of a form, an input type and a concurrency limit of 1, 4, 64 or unlimited. Limit 4 is also tested with
 * {@link FanOut#forComputing()}. The guarantees must hold for every combination.
 */
record Combination(Form form, Input input, int limit, boolean computing) {

    private static final int UNLIMITED = Integer.MAX_VALUE;

    static Stream<Combination> all() {
        return Stream.of(Form.values())
                .flatMap(form -> Stream.of(Input.values())
                        .flatMap(input ->
                                Stream.of(1, 4, 64, UNLIMITED, -4)
                                        .map(limit -> new Combination(form, input, Math.abs(limit), limit < 0))));
    }

    static Stream<Combination> failFast() {
        return all().filter(Combination::isFailFast);
    }

    /** Returns the fail-fast combinations that have a finite limit. */
    static Stream<Combination> failFastLimited() {
        return failFast().filter(combination -> combination.limit != UNLIMITED);
    }

    static Stream<Combination> ordered() {
        return all().filter(combination -> combination.form.isOrdered());
    }

    static Stream<Combination> runningAllTasks() {
        return all().filter(combination -> combination.form.runsAll());
    }

    static Stream<Combination> unlimited() {
        return all().filter(combination -> combination.limit == UNLIMITED);
    }

    static Stream<Combination> ofLimit4() {
        return all().filter(combination -> combination.limit == 4);
    }

    boolean isFailFast() {
        return form.isFailFast(input);
    }

    FanOut policy() {
        FanOut policy = limit == UNLIMITED ? FanOut.unlimited() : FanOut.limit(limit);
        return computing ? policy.forComputing() : policy;
    }

    /** Returns how many of {@code n} tasks can run at once. */
    int concurrency(int n) {
        return Math.min(limit, n);
    }

    List<Integer> run(int n, TaskFunction<Integer, Integer, Exception> function) throws Exception {
        return run(policy(), n, function);
    }

    List<Integer> run(FanOut policy, int n, TaskFunction<Integer, Integer, Exception> function) throws Exception {
        return form.run(policy, input, IntStream.range(0, n).boxed().toList(), function);
    }

    /** Returns {@code thrown} without the wrapper that a stream adds to checked exceptions. */
    Throwable unwrapped(Throwable thrown) {
        return form == Form.STREAM && thrown instanceof FanOutException && thrown.getCause() != null
                ? thrown.getCause()
                : thrown;
    }

    @Override
    public String toString() {
        return form + " of " + input + (limit == UNLIMITED ? ", unlimited" : ", limit " + limit)
                + (computing ? ", for computing" : "");
    }
}
