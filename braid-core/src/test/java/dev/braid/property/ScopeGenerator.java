package dev.braid.property;

import dev.braid.property.Tree.Body;
import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Source;
import dev.braid.property.Tree.Step;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/** Generates random scopes whose blocks fork, join and cancel. It also generates steps in which a task forks another task. */
final class ScopeGenerator {

    private static final int MAX_STEPS = 8;

    private ScopeGenerator() {}

    static Arbitrary<Run> scopes(int depth, boolean mayWait) {
        Arbitrary<Step> forks = TreeGenerator.bodies(depth, mayWait).map(body -> new Step.Fork(0, body));
        Arbitrary<Step> scopeSteps = Arbitraries.of(
                new Step.Join(true),
                new Step.Join(false),
                new Step.JoinOutcomes(1),
                new Step.JoinOutcomes(2),
                new Step.CancelScope(0));
        Arbitrary<Step> steps =
                Arbitraries.frequencyOf(Tuple.of(10, forks), Tuple.of(3, TreeGenerator.steps(depth, mayWait)), Tuple.of(5, scopeSteps));
        int maxSteps = depth == 0 ? MAX_STEPS / 2 : MAX_STEPS;
        Arbitrary<Body> blocks = Combinators.combine(steps.list().ofMaxSize(maxSteps), TreeGenerator.ends()).as(Body::new);
        Source none = new Source(Source.Kind.COLLECTION, Source.Behavior.PLAIN, 0);
        return Combinators.combine(TreeGenerator.policies(), blocks)
                .as((policy, block) -> new Run(Form.SCOPE, 0, policy, none, false, List.of(block)));
    }

    /** Generates steps in which a task forks into its own scope, or into an enclosing scope at most two levels up. */
    static Arbitrary<Step> forks() {
        Arbitrary<Integer> level = Arbitraries.frequency(Tuple.of(4, 0), Tuple.of(2, 1), Tuple.of(1, 2));
        Arbitrary<Step> simple = Arbitraries.of(
                new Step.Yield(), new Step.Sleep(5), new Step.Sleep(1), new Step.IgnoreInterrupts(2), new Step.CancelScope(0));
        return Combinators.combine(level, simple.list().ofMaxSize(2), TreeGenerator.ends())
                .as((out, steps, end) -> new Step.Fork(out, new Body(steps, end)));
    }
}
