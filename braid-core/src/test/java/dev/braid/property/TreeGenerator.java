package dev.braid.property;

import dev.braid.property.AttemptPolicy.RetryPolicy;
import dev.braid.property.Tree.Body;
import dev.braid.property.Tree.Bounds;
import dev.braid.property.Tree.End;
import dev.braid.property.Tree.ExternalEvent;
import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.ObserverKind;
import dev.braid.property.Tree.Policy;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Source;
import dev.braid.property.Tree.Source.Behavior;
import dev.braid.property.Tree.Source.Kind;
import dev.braid.property.Tree.Step;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/** Generates random trees with jqwik, which can also shrink them. */
final class TreeGenerator {

    /** How many levels of runs may be nested in the root. */
    private static final int DEPTH = 2;

    private static final int MAX_TASKS = 6;
    private static final int MAX_SHORT_TASKS = 30;

    /** A duration in milliseconds that exceeds the grace period. A task that ignores interrupts for this long is reported as stuck. */
    private static final int LONGER_THAN_GRACE = 7_000;

    /** The set of values is deliberately small, so that timers often fire at the same time. */
    private static final List<Integer> NUMBERS = List.of(1, 2, 5, 10, 20, 50);

    private TreeGenerator() {}

    static Arbitrary<Tree> any() {
        Arbitrary<List<ExternalEvent>> externalEvents = Combinators.combine(upTo(60), Arbitraries.of(ExternalEvent.Action.class))
                .as(ExternalEvent::new)
                .list()
                .ofMaxSize(2);
        Arbitrary<Run> runs = Arbitraries.frequencyOf(Tuple.of(4, any(DEPTH, true)), Tuple.of(1, batchedRuns()));
        Arbitrary<Integer> shared = Arbitraries.integers().between(1, 3);
        return Combinators.combine(runs, externalEvents, shared, shared, Arbitraries.longs()).as(Tree::new);
    }

    private static Arbitrary<Run> any(int depth, boolean mayWait) {
        return Arbitraries.frequencyOf(Tuple.of(4, runs(depth, mayWait)), Tuple.of(1, ScopeGenerator.scopes(depth, mayWait)));
    }

    /**
     * Generates runs with up to {@code depth} levels of nested runs.
     *
     * @param mayWait whether tasks may wait until they are cancelled; false in a shield, which cancellation does not reach
     */
    private static Arbitrary<Run> runs(int depth, boolean mayWait) {
        int maxTasks = depth == DEPTH ? MAX_TASKS : MAX_TASKS / 2;
        return Combinators.combine(
                        Arbitraries.of(Form.class).filter(form -> form != Form.SCOPE),
                        Arbitraries.integers().between(0, maxTasks),
                        policies(),
                        sources(mayWait),
                        rarely(),
                        bodies(depth, mayWait).list().ofMaxSize(maxTasks))
                .as(TreeGenerator::run);
    }

    /** Generates runs with many short tasks, which workers claim in batches. */
    private static Arbitrary<Run> batchedRuns() {
        Arbitrary<Integer> limit = Arbitraries.frequencyOf(
                Tuple.of(1, Arbitraries.just(0)), Tuple.of(2, Arbitraries.integers().between(1, 6)));
        Arbitrary<Body> tasks = Arbitraries.frequencyOf(
                Tuple.of(12, Arbitraries.just(new Body(List.of(), End.RETURNS))),
                Tuple.of(2, Arbitraries.just(new Body(List.of(new Step.InterruptSelf()), End.RETURNS))),
                Tuple.of(4, steps(0, true).map(step -> new Body(List.of(step), End.RETURNS))),
                Tuple.of(1, bodies(0, true)));
        return Combinators.combine(
                        Arbitraries.of(Form.class).filter(form -> form != Form.SCOPE && !form.hasWindow()),
                        Arbitraries.integers().between(0, MAX_SHORT_TASKS),
                        limit,
                        rarely(),
                        Arbitraries.integers().between(2, 8),
                        tasks.list().ofMaxSize(MAX_SHORT_TASKS))
                .as((form, resultsWanted, maxValue, without, batchSize, bodies) -> run(
                        form,
                        resultsWanted,
                        new Policy(maxValue, false, !without, 0, 0, 0, 0, ObserverKind.NONE, batchSize),
                        new Source(Kind.COLLECTION, Behavior.PLAIN, 0),
                        false,
                        bodies));
    }

    /** Creates a run from random parts, adjusting any combination that would hang or be rejected. */
    private static Run run(Form form, int resultsWanted, Policy policy, Source source, boolean barrier, List<Body> tasks) {
        if (form == Form.CALL && !tasks.isEmpty()) {
            return new Run(form, resultsWanted, policy, new Source(Kind.COLLECTION, Behavior.PLAIN, 0), false, tasks.subList(0, 1));
        }
        int n = tasks.size();
        // Braid rejects a quorum that is 0 or exceeds the number of tasks. Avoid such quorums, because argument validation is not tested
        // here.
        int possibleResultsWanted = switch (form) {
            case QUORUM -> Math.clamp(resultsWanted, 1, Math.max(1, n));
            default -> resultsWanted;
        };
        boolean isRejected = n == 0
                && (form == Form.CALL || ((form == Form.QUORUM || form == Form.FIRST_SUCCESS) && source.kind() != Kind.ITERATOR));
        Form possibleForm = isRejected ? Form.MAP : form;
        // Only an interrupt can wake a blocked source, so the source must not block if interrupts are disabled.
        boolean plain = source.kind() == Kind.COLLECTION || (source.behavior() == Behavior.BLOCKS && !policy.interrupts());
        Source possibleSource = plain ? new Source(source.kind(), Behavior.PLAIN, 0) : source;
        // Tasks may wait for one another only if all can run at once.
        int window = policy.window() == 0 ? 2 * policy.limit() : policy.window();
        boolean allFitLimit = policy.limit() == 0 || (policy.limit() >= n && (!possibleForm.hasWindow() || window >= n));
        boolean sourceGivesAll = possibleSource.behavior() != Behavior.THROWS && possibleSource.behavior() != Behavior.BLOCKS;
        boolean allStartAtOnce = policy.bounds().keys() == 0 && !policy.attemptPolicy().isSet();
        boolean possibleBarrier = barrier && allFitLimit && sourceGivesAll && allStartAtOnce;
        return new Run(possibleForm, possibleResultsWanted, policy, possibleSource, possibleBarrier, tasks);
    }

    static Arbitrary<Policy> policies() {
        Arbitrary<Integer> limit = mostlyZero(2, 1, 2, 3, 4);
        Arbitrary<ObserverKind> observerKinds = Arbitraries.frequency(
                Tuple.of(6, ObserverKind.NONE), Tuple.of(2, ObserverKind.CHECKS), Tuple.of(1, ObserverKind.THROWS));
        return Combinators.combine(
                        limit,
                        rarely(),
                        rarely().map(without -> !without),
                        rarelyUpTo(40),
                        rarelyUpTo(20),
                        rarelyUpTo(50),
                        rarelyUpTo(4),
                        Combinators.combine(observerKinds, Arbitraries.integers().between(1, 4), bounds(), attemptPolicy()).as(Tuple::of))
                .as((max, threadPerTask, interrupts, timeout, taskTimeout, contextTimeout, window, rest) -> new Policy(
                                max, threadPerTask, interrupts, timeout, taskTimeout, contextTimeout, window, rest.get1(), rest.get2())
                        .withBounds(rest.get3())
                        .withAttemptPolicy(rest.get4()));
    }

    private static Arbitrary<AttemptPolicy> attemptPolicy() {
        Arbitrary<RetryPolicy> retryPolicy = Combinators.combine(
                        mostlyZero(24, 1, 2, 3),
                        Arbitraries.of(AttemptPolicy.Backoff.class),
                        upTo(10),
                        Arbitraries.of(AttemptPolicy.RetryCondition.class),
                        rarely(),
                        Arbitraries.frequency(Tuple.of(2, false), Tuple.of(1, true)))
                .as(RetryPolicy::new);
        Arbitrary<Boolean> rateLimited = mostlyZero(12, 1).map(number -> number == 1);
        Arbitrary<AttemptPolicy.LateResults> late = mostlyZero(12, 1, 2, 3).map(List.of(AttemptPolicy.LateResults.values())::get);
        return Combinators.combine(retryPolicy, mostlyZero(45, 1, 2, 5, 10, 20), mostlyZero(16, 1, 2), rateLimited, late)
                .as(AttemptPolicy::new);
    }

    private static Arbitrary<Bounds> bounds() {
        return Combinators.combine(
                        mostlyZero(9, 1, 2, 3),
                        Arbitraries.integers().between(0, 2),
                        mostlyZero(20, 1, 2, 3, 4).map(plusOne -> plusOne - 1),
                        Arbitraries.frequency(Tuple.of(10, -1), Tuple.of(1, 0), Tuple.of(1, 40), Tuple.of(1, 100)),
                        rarely(),
                        rarely())
                .as(Bounds::new);
    }

    private static Arbitrary<Source> sources(boolean mayBlock) {
        Arbitrary<Behavior> behaviors = Arbitraries.frequency(
                Tuple.of(3, Behavior.PLAIN),
                Tuple.of(3, Behavior.YIELDS),
                Tuple.of(2, Behavior.SLEEPS),
                Tuple.of(1, Behavior.THROWS),
                Tuple.of(1, mayBlock ? Behavior.BLOCKS : Behavior.YIELDS));
        return Combinators.combine(Arbitraries.of(Kind.class), behaviors, Arbitraries.integers().between(0, MAX_TASKS))
                .as(Source::new);
    }

    static Arbitrary<Body> bodies(int depth, boolean mayWait) {
        return Combinators.combine(steps(depth, mayWait).list().ofMaxSize(3), ends()).as(Body::new);
    }

    static Arbitrary<End> ends() {
        return Arbitraries.frequency(
                Tuple.of(16, End.RETURNS),
                Tuple.of(2, End.RETURNS_NULL),
                Tuple.of(2, End.THROWS_CHECKED),
                Tuple.of(1, End.THROWS_UNCHECKED),
                Tuple.of(1, End.THROWS_ERROR),
                Tuple.of(1, End.THROWS_SHARED),
                Tuple.of(1, End.THROWS_INTERRUPTED),
                Tuple.of(1, End.THROWS_CANCELLED));
    }

    static Arbitrary<Step> steps(int depth, boolean mayWait) {
        List<Tuple.Tuple2<Integer, Arbitrary<Step>>> all = new ArrayList<>(List.of(
                Tuple.of(16, of(new Step.Yield())),
                Tuple.of(24, upTo(20).map(Step.Sleep::new)),
                Tuple.of(4, upTo(20).map(Step.Compute::new)),
                Tuple.of(8, Arbitraries.integers().between(0, 2).map(Step.CancelContext::new)),
                Tuple.of(6, Arbitraries.integers().between(0, 2).map(Step.DrainContext::new)),
                Tuple.of(4, of(new Step.InterruptSelf())),
                Tuple.of(4, Arbitraries.integers().between(0, 2).map(Step.InterruptCaller::new)),
                Tuple.of(4, ScopeGenerator.forks()),
                Tuple.of(1, Arbitraries.integers().between(0, 2).map(Step.CancelScope::new))));
        if (mayWait) {
            all.add(Tuple.of(12, upTo(60).map(Step.IgnoreInterrupts::new)));
            all.add(Tuple.of(4, of(new Step.IgnoreInterrupts(LONGER_THAN_GRACE))));
            all.add(Tuple.of(24, of(new Step.UntilCancelled())));
            all.add(Tuple.of(12, Arbitraries.of(true, false).map(Step.OnCancel::new)));
            all.add(Tuple.of(10, steps(depth, false).list().ofMaxSize(2).map(Step.Shield::new)));
        }
        if (depth > 0) {
            all.add(Tuple.of(mayWait ? 26 : 6, nested(depth, mayWait)));
        }
        return Arbitraries.frequencyOf(all);
    }

    private static Arbitrary<Step> of(Step step) {
        return Arbitraries.just(step);
    }

    static Arbitrary<Step> nested(int depth, boolean mayWait) {
        return Arbitraries.lazy(() -> any(depth - 1, mayWait)).map(Step.NestedRun::new);
    }

    /** Generates one of {@link #NUMBERS} up to {@code maxValue}. */
    private static Arbitrary<Integer> upTo(int maxValue) {
        return Arbitraries.of(NUMBERS.stream().filter(number -> number <= maxValue).toList());
    }

    static Arbitrary<Boolean> rarely() {
        return Arbitraries.frequency(Tuple.of(5, false), Tuple.of(1, true));
    }

    /** Usually generates 0, and occasionally one of {@link #NUMBERS} up to {@code maxValue}. */
    private static Arbitrary<Integer> rarelyUpTo(int maxValue) {
        Integer[] numbers = NUMBERS.stream().filter(number -> number <= maxValue).toArray(Integer[]::new);
        return mostlyZero(5 * numbers.length, numbers);
    }

    /**
     * Generates 0 with a weight of {@code zeros}, and each of {@code numbers} with a weight of 1. Uses a single draw, because jqwik is slow
     * at choosing between arbitraries.
     */
    private static Arbitrary<Integer> mostlyZero(int zeros, Integer... numbers) {
        List<Tuple.Tuple2<Integer, Integer>> all = new ArrayList<>(List.of(Tuple.of(zeros, 0)));
        for (Integer number : numbers) {
            all.add(Tuple.of(1, number));
        }
        return Arbitraries.frequency(all);
    }
}
