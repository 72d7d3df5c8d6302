package dev.braid.property;

import dev.braid.property.Tree.Body;
import dev.braid.property.Tree.End;
import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.ObserverKind;
import dev.braid.property.Tree.Policy;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Source;
import dev.braid.property.Tree.Step;
import java.util.List;

/** Building blocks for tests that construct a {@link Tree} by hand. */
final class TreeFixtures {

    static final Policy UNLIMITED = new Policy(0, false, true, 0, 0, 0, 0, ObserverKind.NONE, 1);
    static final Source COLLECTION = new Source(Source.Kind.COLLECTION, Source.Behavior.PLAIN, 0);

    private TreeFixtures() {}

    static Tree tree(Run run, long schedule) {
        return new Tree(run, List.of(), schedule);
    }

    /** Returns a policy with a task timeout, and retries after a fixed backoff. */
    static Policy retriedAfterTimeout(int timeoutMillis, int retries, int backoffMillis) {
        var backoff = backoffMillis == 0 ? AttemptPolicy.Backoff.NONE : AttemptPolicy.Backoff.FIXED;
        var retry = new AttemptPolicy.RetryPolicy(retries, backoff, backoffMillis, AttemptPolicy.RetryCondition.ALL, false, false);
        var timed = new Policy(0, false, true, 0, timeoutMillis, 0, 0, ObserverKind.CHECKS, 1);
        return timed.withAttemptPolicy(new AttemptPolicy(retry, 0, 0, false));
    }

    /** Returns a {@code map} over a collection, with no concurrency limit. */
    static Run map(Body... tasks) {
        return map(UNLIMITED, COLLECTION, tasks);
    }

    static Run map(Policy policy, Source source, Body... tasks) {
        return new Run(Form.MAP, 0, policy, source, false, List.of(tasks));
    }

    /** Returns a task that performs {@code steps} and then returns normally. */
    static Body task(Step... steps) {
        return new Body(List.of(steps), End.RETURNS);
    }
}
